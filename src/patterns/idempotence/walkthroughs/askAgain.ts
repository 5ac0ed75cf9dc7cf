// A request whose answer is lost, asked for again: right, wrong, and right again with a key.
import type { Walkthrough } from '../../walkthrough.ts'
import { ANSWERS_LOST, BY_HAND, COPIED } from '../situations.ts'
import { balance, isRight, isSet, isTwice } from './seen.ts'

const WITHOUT_KEY = { ...BY_HAND, key: false }

/** The client asks again at 2.5 s. */
const [BEFORE_AGAIN, DONE_AGAIN] = [2450, 2900]

export const askAgain: Walkthrough = {
  id: 'ask-again',
  title: { en: 'Did it work? Ask again', fr: 'Est-ce fait ? Redemander' },
  minutes: 5,
  run: { variant: 'together', parameters: WITHOUT_KEY, untilMs: 5000, interventions: ANSWERS_LOST },
  steps: [
    {
      fromMs: 900,
      until: (now) => isRight(now) && isSet(now),
      says: {
        en: 'The client asks for two things: a new e-mail address, and 50 € more. The service has done both, and the balance is {balance} €.',
        fr: 'Le client demande deux choses : une nouvelle adresse e-mail, et 50 € de plus. Le service a fait les deux, et le solde est de {balance} €.',
      },
      short: { en: 'A new address, and 50 € more: both are done.', fr: 'Nouvelle adresse, 50 € de plus : c’est fait.' },
      numbers: (now) => ({ balance: balance(now) }),
      nodes: ['client', 'service'],
      shows: 'picture',
    },
    {
      until: 1900,
      says: {
        en: 'Both answers are lost on their way. The client hears nothing.',
        fr: 'Les deux réponses se perdent en chemin. Le client n’entend rien.',
      },
      short: { en: 'Both answers are lost on their way.', fr: 'Les deux réponses se perdent en chemin.' },
      nodes: ['client'],
      shows: 'picture',
      question: {
        asks: {
          en: 'Put yourself in the client’s place. Were the 50 € added?',
          fr: 'Mettez-vous à la place du client. Les 50 € ont-ils été ajoutés ?',
        },
        answers: [
          {
            says: { en: 'No, or there would be an answer', fr: 'Non, sinon il y aurait une réponse' },
            short: { en: 'no', fr: 'non' },
            why: { en: 'Here they were, and there is none.', fr: 'Ici, ils l’ont été, et il n’y en a pas.' },
            right: false,
          },
          {
            says: { en: 'Yes: the balance is 150 €', fr: 'Oui : le solde est de 150 €' },
            short: { en: 'yes', fr: 'oui' },
            why: { en: 'You see that. The client does not.', fr: 'Vous le voyez. Le client, non.' },
            right: false,
          },
          {
            says: { en: 'It cannot know', fr: 'Il ne peut pas le savoir' },
            short: { en: 'cannot know', fr: 'impossible à savoir' },
            why: {
              en: 'A lost request and a lost answer look the same: silence.',
              fr: 'Requête perdue ou réponse perdue, cela se ressemble : le silence.',
            },
            right: true,
          },
        ],
      },
      advice: {
        en: 'The room sees that the 50 € are there. Cover everything but the client with your hand: that is all the client has.',
        fr: 'La salle voit que les 50 € y sont. Cachez de la main tout sauf le client : c’est tout ce que le client connaît.',
      },
    },
    {
      until: 2600,
      says: {
        en: 'If the request was lost, the 50 € are missing. So the client asks for both things once more.',
        fr: 'Si la requête s’est perdue, il manque 50 €. Le client redemande donc les deux choses.',
      },
      short: { en: 'So the client asks for both once more.', fr: 'Le client redemande donc les deux.' },
      nodes: ['client'],
      shows: 'picture',
      question: {
        asks: {
          en: 'The service does both a second time. What is wrong then?',
          fr: 'Le service refait les deux. Qu’est-ce qui sera faux ensuite ?',
        },
        answers: [
          {
            says: { en: 'Address and balance', fr: 'L’adresse et le solde' },
            short: { en: 'both', fr: 'les deux' },
            why: { en: 'It is the same address again.', fr: 'C’est encore la même adresse.' },
            right: (now) => isTwice(now) && !isSet(now),
          },
          {
            says: { en: 'Only the balance', fr: 'Le solde seulement' },
            short: { en: 'the balance', fr: 'le solde' },
            why: {
              en: '“Plus 50” changes the balance each time it comes.',
              fr: '« Plus 50 » change le solde à chaque fois.',
            },
            right: (now) => isTwice(now) && isSet(now),
          },
          {
            says: { en: 'Nothing: the service notices', fr: 'Rien : le service s’en aperçoit' },
            short: { en: 'nothing', fr: 'rien' },
            why: { en: 'Somebody may well want 50 € twice.', fr: 'On peut vouloir deux fois 50 €.' },
            right: isRight,
          },
        ],
      },
    },
    {
      until: DONE_AGAIN,
      says: {
        en: '“E-mail = b@x.fr” says what shall be: twice is the same as once. “+ 50 €” says what to do: the balance is {balance} € now, 50 € too much.',
        fr: '« E-mail = b@x.fr » dit ce qui doit être : deux fois valent une. « + 50 € » dit quoi faire : le solde est maintenant de {balance} €, 50 € de trop.',
      },
      short: { en: '“Be so” may come twice. “+ 50” may not.', fr: '« = » peut venir deux fois. « + 50 », non.' },
      numbers: (now) => ({ balance: balance(now) }),
      nodes: ['service'],
      shows: 'picture',
      holds: [isTwice, isSet, (now) => now.claims['applied-once']?.verdict === 'violated'],
      question: {
        asks: {
          en: 'Now both attempts at the 50 € carry the same key. What does the service do with the second?',
          fr: 'Maintenant, les deux tentatives pour les 50 € portent la même clé. Que fait le service de la seconde ?',
        },
        answers: [
          {
            says: { en: 'It gives the first answer again', fr: 'Il redonne la première réponse' },
            short: { en: 'answers again', fr: 'il répond encore' },
            why: { en: 'It has kept it under the key.', fr: 'Il l’a gardée sous la clé.' },
            right: (now) => isRight(now) && Number(now.nodes.client?.context.done) === 2,
          },
          {
            says: { en: 'It refuses it with an error', fr: 'Il la refuse par une erreur' },
            short: { en: 'an error', fr: 'une erreur' },
            why: {
              en: 'Then the client would still not know whether it has worked.',
              fr: 'Le client ne saurait toujours pas si cela a marché.',
            },
            right: (now) => isRight(now) && Number(now.nodes.client?.context.done) < 2,
          },
        ],
      },
    },
    {
      run: { parameters: BY_HAND },
      twin: { parameters: { key: false } },
      fromMs: BEFORE_AGAIN,
      until: DONE_AGAIN,
      says: {
        en: 'The service finds the key, and the answer that it gave. It answers again and adds nothing: {balance} €, against {without} € without a key.',
        fr: 'Le service retrouve la clé et la réponse qu’il avait donnée. Il répond encore et n’ajoute rien : {balance} €, contre {without} € sans clé.',
      },
      short: { en: 'It knows the key, so it only answers again.', fr: 'Il connaît la clé : il ne fait que répondre.' },
      numbers: (now) => ({ balance: balance(now), without: now.twin ? balance(now.twin) : 0 }),
      nodes: ['service'],
      shows: 'picture',
      holds: [isRight, (now) => now.twin !== undefined && isTwice(now.twin)],
      question: {
        asks: {
          en: 'Many programs make the key just before they send, a new one for each attempt. What is the balance then?',
          fr: 'Beaucoup de programmes créent la clé juste avant l’envoi, une nouvelle à chaque tentative. Quel est alors le solde ?',
        },
        answers: [
          {
            says: { en: '150 €: there is a key', fr: '150 € : il y a une clé' },
            short: { en: '150 €', fr: '150 €' },
            why: {
              en: 'There are two, and both are new to the service.',
              fr: 'Il y en a deux, nouvelles l’une et l’autre.',
            },
            right: isRight,
          },
          {
            says: { en: '200 €: as without one', fr: '200 € : comme sans clé' },
            short: { en: '200 €', fr: '200 €' },
            why: { en: 'Another key: another request.', fr: 'Autre clé, autre requête.' },
            right: isTwice,
          },
        ],
      },
      advice: {
        en: 'Ask where in their own code the key is made: in the function that sends, or where the button was pressed?',
        fr: 'Demandez où la clé est créée dans leur propre code : dans la fonction qui envoie, ou là où le bouton a été pressé ?',
      },
    },
    {
      run: { parameters: { ...BY_HAND, oneKey: false } },
      fromMs: BEFORE_AGAIN,
      until: DONE_AGAIN,
      says: {
        en: 'Two keys are two requests: {balance} € again. The key belongs to the click, and is made before the first attempt.',
        fr: 'Deux clés, deux requêtes : de nouveau {balance} €. La clé appartient au clic, et se crée avant la première tentative.',
      },
      short: {
        en: 'The key belongs to the click, not the attempt.',
        fr: 'La clé appartient au clic, pas à la tentative.',
      },
      numbers: (now) => ({ balance: balance(now) }),
      nodes: ['client'],
      shows: 'picture',
      holds: [isTwice],
      question: {
        asks: {
          en: 'One key again, but the network brings the request twice at once. The service looks the key up, adds, then saves the key. How often are 50 € added?',
          fr: 'De nouveau une seule clé, mais le réseau livre la requête deux fois à la fois. Le service cherche la clé, ajoute, puis enregistre la clé. Combien de fois ajoute-t-il 50 € ?',
        },
        answers: [
          {
            says: { en: 'Twice', fr: 'Deux fois' },
            short: { en: 'twice', fr: 'deux fois' },
            why: { en: 'Both look before one has saved it.', fr: 'Toutes deux cherchent avant qu’elle y soit.' },
            right: isTwice,
          },
          {
            says: { en: 'Once: the second finds the key', fr: 'Une fois : la seconde trouve la clé' },
            short: { en: 'once', fr: 'une fois' },
            why: { en: 'So it would be if it came later.', fr: 'Oui, si elle venait plus tard.' },
            right: isRight,
          },
        ],
      },
    },
    {
      run: { variant: 'keyLast', parameters: BY_HAND, interventions: COPIED },
      fromMs: 950,
      until: 1450,
      says: {
        en: 'Neither found the key, so both added: {balance} €. Save the key first, or in one step with the amount; the second is then told to wait.',
        fr: 'Aucune n’a trouvé la clé, les deux ont ajouté : {balance} €. Enregistrez la clé d’abord, ou en une étape avec le montant ; la seconde devra alors attendre.',
      },
      short: {
        en: 'Both looked before either had saved the key.',
        fr: 'Les deux ont cherché la clé avant qu’elle y soit.',
      },
      numbers: (now) => ({ balance: balance(now) }),
      nodes: ['service'],
      shows: 'picture',
      holds: [isTwice],
    },
  ],
  limits: {
    en: 'Keys are kept for a time only, at Stripe for at least 24 hours: who asks again later is charged again. And where somebody else makes the charge, no step of yours spans both: pass them a key, too.',
    fr: 'Les clés ne sont gardées qu’un temps, au moins 24 heures chez Stripe : qui redemande plus tard paie encore. Et quand un autre encaisse, aucune étape ne couvre les deux : donnez-lui une clé, à lui aussi.',
  },
}
