// A story about a deposit whose response is lost: why a retry duplicates it, and how an idempotency key prevents that.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { IdempotenceSettings } from '../../parameters.ts'
import { DUPLICATED_REQUEST, SLOW_NETWORK } from '../situations.ts'
import { balance, hasNewAddress, hasSucceeded, isDepositedOnce, isDepositedTwice } from './measurements.ts'

const WITHOUT_KEY = { ...SLOW_NETWORK, key: false }
const DEPOSIT = 'ask client add amount=50 at 1s'
const LOSE_RESPONSE = 'drop 100% on service->client from 1.5s to 2s'

/** The client sends its request at 1 s and retries at 2.2 s. */
const START_MS = 950
const RETRY_DONE_MS = 3000
const SPEED = 0.25

export const retryingADeposit: Walkthrough<IdempotenceSettings> = {
  id: 'ask-again',
  title: { en: 'Retrying a deposit', fr: 'Renvoyer une demande de dépôt' },
  minutes: 5,
  run: { variant: 'together', parameters: WITHOUT_KEY, untilMs: 5000, interventions: [DEPOSIT, LOSE_RESPONSE] },
  shows: 'picture',
  steps: [
    {
      id: 'deposit',
      run: { interventions: [DEPOSIT] },
      fromMs: START_MS,
      until: 1800,
      speed: 0.15,
      leadIn: {
        en: 'The client sends a deposit. Follow it into the account.',
        fr: 'Le client envoie un dépôt. Suivez-le jusqu’au compte.',
      },
      says: {
        en: 'A bank account holds €100. The client asks the bank’s service to deposit €50. The service raises the balance to €{balance}, and its response tells the client that the deposit succeeded.',
        fr: 'Un compte bancaire contient 100 €. Le client demande au service de la banque d’y déposer 50 €. Le service porte le solde à {balance} €, et sa réponse confirme au client que le dépôt a réussi.',
      },
      short: {
        en: 'The client deposits €50, and the service confirms the deposit.',
        fr: 'Le client dépose 50 €, et le service confirme le dépôt.',
      },
      numbers: (now) => ({ balance: balance(now) }),
      holds: [isDepositedOnce, hasSucceeded],
    },
    {
      id: 'lost-response',
      fromMs: START_MS,
      until: 1660,
      speed: 0.15,
      leadIn: {
        en: 'Here is the same deposit again. This time, watch the response.',
        fr: 'Voici de nouveau le même dépôt. Cette fois, observez la réponse.',
      },
      says: {
        en: 'Let’s start again from €100. The service makes the deposit as before, but this time the network loses the response. The client receives nothing.',
        fr: 'Repartons de 100 €. Le service effectue le dépôt comme avant, mais cette fois le réseau perd la réponse. Le client ne reçoit rien.',
      },
      short: {
        en: 'The service makes the deposit, but its response is lost.',
        fr: 'Le service effectue le dépôt, mais sa réponse se perd.',
      },
      question: {
        premise: {
          en: 'A client has asked a bank’s service to deposit €50, over a network that can lose any message. It has received no response.',
          fr: 'Un client a demandé au service d’une banque de déposer 50 €, sur un réseau qui peut perdre n’importe quel message. Il n’a reçu aucune réponse.',
        },
        needsPicture: true,
        asks: {
          en: 'The ring shows how long the client will wait. When this timeout expires, what does the client know about its deposit?',
          fr: 'L’anneau montre combien de temps le client attendra. Ce timeout expiré, que sait-il de son dépôt ?',
        },
        answers: [
          {
            says: { en: 'That it was not made', fr: 'Qu’il n’a pas été effectué' },
            why: {
              en: 'A missing response doesn’t prove a failure. Here, the service did make the deposit.',
              fr: 'L’absence de réponse ne prouve pas un échec. Ici, le service a bien effectué le dépôt.',
            },
            right: false,
          },
          {
            says: { en: 'That it reached the service', fr: 'Qu’il est parvenu au service' },
            why: {
              en: 'You can see the balance, but the client can’t. For all it knows, its request never arrived.',
              fr: 'Vous voyez le solde, mais le client ne le voit pas. De son point de vue, la requête n’est peut-être jamais arrivée.',
            },
            right: false,
          },
          {
            says: { en: 'Nothing', fr: 'Rien' },
            why: {
              en: 'Whether the request or the response was lost, the client sees the same thing: no response.',
              fr: 'Que le réseau ait perdu la requête ou la réponse, le client constate la même chose : il ne reçoit rien.',
            },
            right: true,
          },
        ],
      },
      advice: {
        en: 'Students can see the new balance, so they forget that the client can’t. Cover everything except the client, and ask the question again.',
        fr: 'Les étudiants voient le nouveau solde et oublient que le client l’ignore. Masquez tout sauf le client, puis reposez la question.',
      },
    },
    {
      id: 'double-deposit',
      until: RETRY_DONE_MS,
      speed: SPEED,
      leadIn: {
        en: 'The client’s timeout is about to expire. Watch what it does next, and watch the account.',
        fr: 'Le timeout du client va expirer. Regardez ce qu’il fait ensuite, et surveillez le compte.',
      },
      says: {
        en: 'To be sure that the deposit is made, the client sends its request again. The service mistakes this **retry** for a new deposit and adds another €50. The balance is now €{balance} instead of €150.',
        fr: 'Pour s’assurer que le dépôt est effectué, le client renvoie sa requête. Le service prend ce **retry** pour un nouveau dépôt et ajoute encore 50 €. Le solde est de {balance} € au lieu de 150 €.',
      },
      short: {
        en: 'The service mistakes the **retry** for a new request, and deposits the money twice.',
        fr: 'Le service prend le **retry** pour une nouvelle requête, et dépose l’argent deux fois.',
      },
      numbers: (now) => ({ balance: balance(now) }),
      parts: ['account'],
      holds: [isDepositedTwice, (now) => now.claims['applied-once']?.verdict === 'violated'],
      question: {
        asks: {
          en: 'Here are two other requests. Which one could the service apply twice without any harm?',
          fr: 'Voici deux autres requêtes. Laquelle le service pourrait-il appliquer deux fois sans dommage ?',
        },
        answers: [
          {
            says: { en: '“Toggle my alerts”', fr: '« Inverser le réglage de mes alertes »' },
            why: {
              en: 'Like a deposit, its result depends on the previous value. The second attempt would undo the first.',
              fr: 'Comme pour un dépôt, son résultat dépend de la valeur précédente. La seconde tentative annulerait la première.',
            },
            right: false,
          },
          {
            says: { en: '“Set my email address to b@x.fr”', fr: '« Remplacer mon e-mail par b@x.fr »' },
            why: {
              en: 'The second attempt writes the address that is already stored.',
              fr: 'La seconde tentative écrit l’adresse qui est déjà enregistrée.',
            },
            right: hasNewAddress,
          },
          {
            says: { en: 'Neither, since both change the account', fr: 'Aucune, car toutes deux modifient le compte' },
            why: {
              en: 'What matters is whether the second attempt changes anything more.',
              fr: 'Ce qui compte, c’est de savoir si la seconde tentative modifie encore quelque chose.',
            },
            right: (now) => !hasNewAddress(now),
          },
        ],
      },
    },
    {
      id: 'idempotent-operation',
      run: { interventions: ['ask client set email=b@x.fr at 1s', LOSE_RESPONSE] },
      fromMs: START_MS,
      until: RETRY_DONE_MS,
      speed: SPEED,
      leadIn: {
        en: 'The client changes its email address, and the response is lost again. Watch the stored address.',
        fr: 'Le client change d’adresse e-mail, et la réponse se perd encore. Observez l’adresse enregistrée.',
      },
      says: {
        en: 'Setting the address twice has the same effect as setting it once. An operation with this property is **idempotent**, and the client can safely retry it. A deposit is not idempotent, so it needs extra protection.',
        fr: 'Enregistrer deux fois l’adresse a le même effet que l’enregistrer une fois. Une telle opération est dite **idempotente** : le client peut la renvoyer sans risque. Un dépôt n’est pas idempotent, il faut donc le protéger.',
      },
      short: {
        en: 'An **idempotent** operation has the same effect whether it runs once or twice.',
        fr: 'Une opération **idempotente** a le même effet, qu’elle soit exécutée une ou deux fois.',
      },
      parts: ['email'],
      hides: ['account'],
      holds: [hasNewAddress, hasSucceeded],
      question: {
        premise: {
          en: 'A client asks a service to deposit €50. The service makes the deposit, but its response is lost, so the client retries. Without any protection, the deposit is made twice.',
          fr: 'Un client demande à un service de déposer 50 €. Le service effectue le dépôt, mais sa réponse se perd, et le client réessaie. Sans protection, le dépôt est effectué deux fois.',
        },
        asks: {
          en: 'The client now labels its deposit with a unique key, and sends the same key with the retry. What should the service do when it sees the key again?',
          fr: 'Le client identifie maintenant son dépôt par une clé unique, qu’il joint aussi au retry. Que doit faire le service quand il reçoit de nouveau cette clé ?',
        },
        answers: [
          {
            says: { en: 'Send its first response again', fr: 'Renvoyer sa première réponse' },
            why: {
              en: 'The client finally learns that the deposit succeeded, and the balance doesn’t change.',
              fr: 'Le client apprend enfin que le dépôt a réussi, et le solde ne change pas.',
            },
            right: (now) => isDepositedOnce(now) && hasSucceeded(now),
          },
          {
            says: { en: 'Ignore the retry', fr: 'Ignorer le retry' },
            why: {
              en: 'The balance would be correct, but the client still wouldn’t know whether its deposit succeeded.',
              fr: 'Le solde serait correct, mais le client ne saurait toujours pas si son dépôt a réussi.',
            },
            right: (now) => isDepositedOnce(now) && !hasSucceeded(now),
          },
          {
            says: { en: 'Return a “duplicate request” error', fr: 'Renvoyer une erreur « requête en double »' },
            why: {
              en: 'The client would see an error for a deposit that succeeded, and would never get its result.',
              fr: 'Le client recevrait une erreur pour un dépôt qui a réussi, et n’en connaîtrait jamais le résultat.',
            },
            right: (now) => Number(now.metrics.failed) > 0,
          },
        ],
      },
    },
    {
      id: 'idempotency-key',
      run: { parameters: SLOW_NETWORK },
      twin: { parameters: { key: false } },
      fromMs: START_MS,
      until: RETRY_DONE_MS,
      speed: SPEED,
      leadIn: {
        en: 'The same deposit is sent with a key and without one. Watch what each retry adds.',
        fr: 'Le même dépôt est envoyé avec et sans clé. Regardez ce qu’ajoute chaque retry.',
      },
      says: {
        en: 'The deposit carries the **idempotency key** k1, which the service stores with its response. When the retry arrives, the service recognizes k1 and only sends that response again. This **deduplication** keeps the balance at €{balance}, compared with €{without} without a key.',
        fr: 'Le dépôt porte la **clé d’idempotence** k1, que le service enregistre avec sa réponse. Quand le retry arrive, le service reconnaît k1 et se contente de renvoyer cette réponse. Grâce à cette **déduplication**, le solde reste à {balance} €, contre {without} € sans clé.',
      },
      short: {
        en: 'The **idempotency key** lets the service recognize the retry.',
        fr: 'La **clé d’idempotence** permet au service de reconnaître le retry.',
      },
      numbers: (now) => ({ balance: balance(now), without: now.twin ? balance(now.twin) : 0 }),
      holds: [isDepositedOnce, (now) => now.twin !== undefined && isDepositedTwice(now.twin)],
      question: {
        premise: {
          en: 'An account holds €100, and a client deposits €50. The response is lost, so the client retries. The service deduplicates requests by their idempotency key. With the same key on both attempts, the balance ends at €{balance}.',
          fr: 'Un compte contient 100 €, et un client y dépose 50 €. La réponse se perd, et le client réessaie. Le service déduplique les requêtes d’après leur clé d’idempotence. Avec la même clé pour les deux tentatives, le solde final est de {balance} €.',
        },
        asks: {
          en: 'Suppose the client generates a new key for each attempt. What is the balance after the retry?',
          fr: 'Supposons que le client génère une nouvelle clé à chaque tentative. Quel est le solde après le retry ?',
        },
        answers: [
          {
            says: { en: '€150', fr: '150 €' },
            why: {
              en: 'The service only skips a request whose key it has already seen, and the retry’s key is new.',
              fr: 'Le service n’écarte une requête que s’il a déjà vu sa clé. Or la clé du retry est nouvelle.',
            },
            right: isDepositedOnce,
          },
          {
            says: { en: '€200', fr: '200 €' },
            why: {
              en: 'To the service, two different keys mean two different deposits.',
              fr: 'Pour le service, deux clés différentes désignent deux dépôts différents.',
            },
            right: isDepositedTwice,
          },
        ],
      },
      advice: {
        en: 'Ask students where they would generate the key in their own code. It belongs outside the retry loop.',
        fr: 'Demandez aux étudiants où ils généreraient la clé dans leur propre code. Il faut le faire en dehors de la boucle de retry.',
      },
    },
    {
      id: 'new-key',
      run: { parameters: { ...SLOW_NETWORK, oneKey: false } },
      fromMs: START_MS,
      until: RETRY_DONE_MS,
      speed: SPEED,
      leadIn: {
        en: 'Compare the key on the retry with the one that the service has stored.',
        fr: 'Comparez la clé du retry à celle que le service a enregistrée.',
      },
      says: {
        en: 'The two attempts carry different keys, so the service makes two deposits and the balance reaches €{balance}. The client must generate the key once, before its first attempt, and reuse it for every retry.',
        fr: 'Les deux tentatives portent des clés différentes : le service effectue donc deux dépôts, et le solde atteint {balance} €. Le client doit générer la clé une seule fois, avant la première tentative, et la réutiliser à chaque retry.',
      },
      short: {
        en: 'With a new key, the retry looks like a new deposit.',
        fr: 'Avec une nouvelle clé, le retry passe pour un nouveau dépôt.',
      },
      numbers: (now) => ({ balance: balance(now) }),
      holds: [isDepositedTwice],
      question: {
        premise: {
          en: 'A service handles deposits concurrently, and each one takes a moment. Before making a deposit, it looks up the request’s idempotency key, and skips the deposit if that key is already stored.',
          fr: 'Un service traite les dépôts en parallèle, et chacun prend un moment. Avant d’effectuer un dépôt, il cherche la clé d’idempotence de la requête, et ne l’effectue pas si cette clé est déjà enregistrée.',
        },
        asks: {
          en: 'Now two copies of a request arrive together, with the same key. Suppose the service only stores a key after it has made the deposit. How many deposits does it make?',
          fr: 'Deux copies d’une requête arrivent maintenant ensemble, avec la même clé. Supposons que le service n’enregistre une clé qu’après avoir effectué le dépôt. Combien de dépôts effectue-t-il ?',
        },
        answers: [
          {
            says: { en: 'Two deposits', fr: 'Deux dépôts' },
            why: {
              en: 'The service checks both copies before it has stored the key.',
              fr: 'Le service examine les deux copies avant d’avoir enregistré la clé.',
            },
            right: isDepositedTwice,
          },
          {
            says: { en: 'One deposit', fr: 'Un seul dépôt' },
            why: {
              en: 'The first deposit is still in progress when the second copy arrives, so the key isn’t stored yet.',
              fr: 'Le premier dépôt est encore en cours quand la seconde copie arrive : la clé n’est donc pas encore enregistrée.',
            },
            right: isDepositedOnce,
          },
        ],
      },
    },
    {
      id: 'race-condition',
      run: { variant: 'keyLast', parameters: SLOW_NETWORK, interventions: DUPLICATED_REQUEST },
      fromMs: START_MS,
      until: 1800,
      speed: 0.15,
      leadIn: {
        en: 'The network duplicates the request. Watch when its key gets stored.',
        fr: 'Le réseau duplique la requête. Regardez à quel moment sa clé est enregistrée.',
      },
      says: {
        en: 'Both copies arrived before the service had stored k1, so both looked new. The service applied both, and the balance is €{balance}. A bug that depends on timing in this way is called a **race condition**.',
        fr: 'Les deux copies sont arrivées avant l’enregistrement de k1, et semblaient donc nouvelles. Le service les a appliquées toutes les deux : le solde est de {balance} €. Un bug qui dépend ainsi de l’ordre des événements s’appelle une **race condition**.',
      },
      short: {
        en: 'In this **race condition**, both copies arrive before the key is stored.',
        fr: 'Dans cette **race condition**, les deux copies arrivent avant l’enregistrement de la clé.',
      },
      numbers: (now) => ({ balance: balance(now) }),
      holds: [isDepositedTwice],
    },
    {
      id: 'key-reserved',
      run: { parameters: SLOW_NETWORK, interventions: DUPLICATED_REQUEST },
      fromMs: START_MS,
      until: 1590,
      speed: 0.1,
      leadIn: {
        en: 'The same two copies reach a more careful service. Watch what it does with the key.',
        fr: 'Les deux mêmes copies parviennent à un service plus prudent. Observez ce qu’il fait de la clé.',
      },
      says: {
        en: 'To prevent the race, the service marks the key as “in progress” as soon as the first copy arrives. It rejects the second copy with error 409, which tells the client to try again later. Only one deposit gets through, and the balance is €{balance}.',
        fr: 'Pour éviter ce bug, le service marque la clé « en cours » dès l’arrivée de la première copie. Il rejette la seconde avec l’erreur 409, qui invite le client à réessayer plus tard. Un seul dépôt est traité, et le solde est de {balance} €.',
      },
      short: {
        en: 'The first copy reserves the key, so the service rejects the second.',
        fr: 'La première copie réserve la clé, donc le service rejette la seconde.',
      },
      numbers: (now) => ({ balance: balance(now) }),
      holds: [isDepositedOnce],
    },
  ],
  limits: {
    en: 'Store the key and the new balance in one transaction, so that a crash can’t separate them. Keys also expire: Stripe, a payment provider, may delete them after 24 hours. A retry that arrives after that is applied again. And if your service calls another service to make the payment, that call needs an idempotency key too.',
    fr: 'Enregistrez la clé et le nouveau solde dans une même transaction, pour qu’un crash ne puisse pas les séparer. Par ailleurs, les clés expirent : le prestataire de paiement Stripe peut les supprimer après 24 heures. Passé ce délai, un retry est pris pour une nouvelle requête. Enfin, si votre service confie le paiement à un autre service, cet appel doit lui aussi porter une clé d’idempotence.',
  },
}
