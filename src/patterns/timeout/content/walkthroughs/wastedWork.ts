// A story about why callers need timeouts, the work that servers waste after one, and how deadline propagation stops it.
import { secondsSince, type Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { TimeoutSettings } from '../../parameters.ts'
import { EXACT } from '../situations.ts'
import { serversHolding, succeeded, timedOut, wastedMs } from './measurements.ts'

/** The bank crashes during call 2, and restarts half a second later. */
const DOWN_MS = 2100
const BACK_MS = 2600

export const wastedWork: Walkthrough<TimeoutSettings> = {
  id: 'working-for-nobody',
  title: { en: 'When the client gives up', fr: 'Quand le client abandonne' },
  minutes: 5,
  run: { variant: 'fixed', parameters: EXACT, untilMs: 8000, interventions: ['slow bank +2.2s for 1 call at 1.5s'] },
  shows: 'picture',
  steps: [
    {
      id: 'call-chain',
      run: { parameters: { ...EXACT, timeouts: false } },
      fromMs: 950,
      until: 1250,
      leadIn: {
        en: 'A client places an order. Follow its call along the chain.',
        fr: 'Un client passe une commande. Suivez son appel le long de la chaîne.',
      },
      says: {
        en: 'The shop calls the payment service, which calls the bank. Only the bank is working on call 1, but each server’s only thread, its worker, stays busy until the response comes back. Each bar shows how long a node has held the call.',
        fr: 'La boutique appelle le service de paiement, qui appelle la banque. Seule la banque traite l’appel 1, mais chaque serveur n’a qu’un thread, son worker, occupé jusqu’au retour de la réponse. Chaque barre montre depuis quand l’appel occupe un nœud.',
      },
      short: {
        en: 'Each server in the chain keeps a worker busy until the next one responds.',
        fr: 'Chaque serveur de la chaîne mobilise un worker jusqu’à la réponse du suivant.',
      },
      holds: [(now) => serversHolding(now, 1) === 3],
      question: {
        premise: {
          en: 'A client calls a shop, which calls a payment service, which calls a bank. Each server has a single worker thread, which stays busy until its response comes back. A server that crashes forgets its calls.',
          fr: 'Un client appelle une boutique, qui appelle un service de paiement, qui appelle une banque. Chaque serveur n’a qu’un thread, occupé jusqu’au retour de sa réponse. Un serveur qui plante oublie ses appels.',
        },
        asks: {
          en: 'The client makes one call per second, and callers wait for as long as it takes. During the next call, the bank will crash and restart, notifying nobody. When will calls succeed again?',
          fr: 'Le client fait un appel par seconde, et les appelants attendent sans limite. Pendant le prochain appel, la banque va tomber en panne, puis redémarrer sans prévenir personne. Quand les appels aboutiront-ils à nouveau ?',
        },
        answers: [
          {
            says: { en: 'As soon as the bank is back', fr: 'Dès le retour de la banque' },
            why: {
              en: 'The bank is ready, but new calls are stuck in the shop’s queue.',
              fr: 'La banque est prête, mais les nouveaux appels restent dans la file de la boutique.',
            },
            right: (now) => succeeded(now) > 1,
          },
          {
            says: { en: 'Never', fr: 'Jamais' },
            why: {
              en: 'The payment service is waiting for a response that the bank will never send.',
              fr: 'Le service de paiement attend une réponse que la banque n’enverra jamais.',
            },
            right: (now) => succeeded(now) === 1,
          },
        ],
      },
    },
    {
      id: 'no-timeout',
      run: {
        parameters: { ...EXACT, timeouts: false },
        interventions: [`crash bank at ${DOWN_MS}ms`, `restart bank at ${BACK_MS}ms`],
      },
      fromMs: 1950,
      until: 6100,
      leadIn: {
        en: 'The bank crashes during call 2, then restarts. Watch the calls that follow.',
        fr: 'La banque tombe en panne pendant l’appel 2, puis redémarre. Observez les appels suivants.',
      },
      says: {
        en: 'The bank lost call 2 in the crash. It has been back for {seconds} s, but the other servers’ workers are still blocked, and new calls pile up. This is **pool exhaustion**. The remedy is a **timeout**, a limit on how long a caller waits.',
        fr: 'La banque a perdu l’appel 2 dans son crash. Elle est rétablie depuis {seconds} s, mais les workers des autres serveurs restent bloqués, et les appels s’accumulent : c’est l’**épuisement du pool**. La parade est le **timeout**, une limite au temps d’attente.',
      },
      short: {
        en: 'Without a **timeout**, one lost call blocks the chain forever.',
        fr: 'Sans **timeout**, un seul appel perdu bloque la chaîne indéfiniment.',
      },
      numbers: (now) => ({ seconds: secondsSince(BACK_MS, now) }),
      nodes: ['shop', 'payment', 'bank'],
      holds: [(now) => serversHolding(now, 2) === 2],
      question: {
        premise: {
          en: 'A client makes numbered calls to a shop, which calls a payment service, which calls a bank. The only messages are requests and responses, and no deadline travels with them.',
          fr: 'Un client envoie des appels numérotés à une boutique, qui appelle un service de paiement, qui appelle une banque. Les seuls messages sont les requêtes et les réponses, et aucune deadline ne les accompagne.',
        },
        asks: {
          en: 'Let’s give the client a 1 s timeout, and the servers 3 s. This time the bank takes 2.5 s for call 2. What do the servers do when the client times out?',
          fr: 'Fixons un timeout de 1 s pour le client et de 3 s pour les serveurs. Cette fois, la banque met 2,5 s à traiter l’appel 2. Que font les serveurs quand le client abandonne ?',
        },
        answers: [
          {
            says: { en: 'They keep working', fr: 'Ils continuent' },
            why: {
              en: 'A timeout only ends the caller’s own wait.',
              fr: 'Un timeout met seulement fin à l’attente de l’appelant.',
            },
            right: (now) => serversHolding(now, 2) === 3,
          },
          {
            says: { en: 'They stop', fr: 'Ils s’arrêtent' },
            why: {
              en: 'They have no way of knowing that the client has timed out.',
              fr: 'Ils n’ont aucun moyen de savoir que le client a abandonné.',
            },
            right: (now) => serversHolding(now, 2) === 0,
          },
        ],
      },
    },
    {
      id: 'wasted-work',
      fromMs: 1950,
      until: 3350,
      leadIn: {
        en: 'Each dashed outline is a caller’s timeout. Watch the client’s bar fill its outline.',
        fr: 'Chaque contour en pointillé représente le timeout d’un appelant. Regardez celui du client se remplir.',
      },
      says: {
        en: 'The client abandoned call 2 after 1 s, but with **per-hop timeouts** the servers don’t know that. Their own timeouts are still running, and the hatched part of their bars is **wasted work**. Meanwhile, call 3 is stuck in the shop’s queue.',
        fr: 'Le client a abandonné l’appel 2 au bout de 1 s, mais avec un **timeout par appel**, les serveurs ne le savent pas. Leurs propres timeouts courent encore, et la partie hachurée de leurs barres est du **travail inutile**. Pendant ce temps, l’appel 3 attend dans la file de la boutique.',
      },
      short: {
        en: 'The client has timed out, so the servers are now doing **wasted work**.',
        fr: 'Le client a abandonné : les serveurs font désormais du **travail inutile**.',
      },
      holds: [(now) => timedOut(now) === 1, (now) => wastedMs(now) > 900],
      advice: {
        en: 'Most people answer “one”. Point to call 3 in the shop’s queue, and ask how much of its timeout will be left when its turn comes.',
        fr: 'La plupart répondent « un ». Montrez l’appel 3 dans la file de la boutique, et demandez ce qu’il restera de son timeout quand son tour viendra.',
      },
      question: {
        premise: {
          en: 'A client calls a shop once per second, with a 1 s timeout. The shop handles one call at a time, in order, and waits for a bank even if the client has given up. The bank normally takes 0.3 s, but takes 2.5 s for one call.',
          fr: 'Un client appelle une boutique une fois par seconde, avec un timeout de 1 s. La boutique traite un appel à la fois, dans l’ordre, et attend une banque même si le client a abandonné. La banque met normalement 0,3 s, mais 2,5 s pour l’un des appels.',
        },
        asks: {
          en: 'The bank is slow for this one call only. How many calls will time out in total?',
          fr: 'La banque n’est lente que pour cet appel. Combien d’appels vont expirer en tout ?',
        },
        answers: [
          {
            says: { en: '1', fr: '1' },
            why: {
              en: 'Only one call is slow, but the next ones have to queue behind it.',
              fr: 'Un seul appel est lent, mais les suivants font la queue derrière lui.',
            },
            right: (now) => timedOut(now) === 1,
          },
          {
            says: { en: '2', fr: '2' },
            why: {
              en: 'Call 3 does time out, and it also delays call 4.',
              fr: 'L’appel 3 expire bien, mais il retarde aussi l’appel 4.',
            },
            right: (now) => timedOut(now) === 2,
          },
          {
            says: { en: '3', fr: '3' },
            why: {
              en: 'The servers finish every abandoned call, which makes the next one late too.',
              fr: 'Les serveurs terminent chaque appel abandonné, ce qui retarde le suivant.',
            },
            right: (now) => timedOut(now) === 3,
          },
        ],
      },
    },
    {
      id: 'more-timeouts',
      until: (now) => succeeded(now) === 2,
      leadIn: {
        en: 'Watch the shop’s queue, and count the timeouts.',
        fr: 'Observez la file de la boutique, et comptez les timeouts.',
      },
      says: {
        en: 'Calls 3 and 4 spent most or all of their time in the queue, so they timed out too. One slow call has caused {count} timeouts.',
        fr: 'Les appels 3 et 4 ont trop attendu dans la file, et ont expiré à leur tour. Un seul appel lent a causé {count} timeouts.',
      },
      short: {
        en: 'Wasted work delays the next calls, so they time out too.',
        fr: 'Le travail inutile retarde les appels suivants, qui expirent à leur tour.',
      },
      numbers: (now) => ({ count: timedOut(now) }),
      question: {
        premise: {
          en: 'Once per second, a client calls a chain of servers, with a 1 s timeout. They handle one call at a time, normally in 0.3 s. The last server, a bank, took 2.5 s for one call. Others queued behind it, and {count} calls timed out in all.',
          fr: 'Une fois par seconde, un client appelle une chaîne de serveurs, avec un timeout de 1 s. Ils traitent un appel à la fois, normalement en 0,3 s. Le dernier, une banque, a mis 2,5 s pour l’un des appels. Les suivants ont attendu derrière lui, et {count} appels ont expiré en tout.',
        },
        asks: {
          en: 'Suppose each call says how much longer the client will wait, and servers cancel the call when that time is up. The bank is just as slow. How many calls will time out?',
          fr: 'Supposons que chaque appel indique combien de temps le client attendra encore, et que les serveurs annulent l’appel une fois ce délai écoulé. La banque est toujours aussi lente. Combien d’appels vont expirer ?',
        },
        answers: [
          {
            says: { en: 'None', fr: 'Aucun' },
            why: {
              en: 'Cancelling a call doesn’t make the bank any faster, so the slow call still times out.',
              fr: 'Annuler un appel ne rend pas la banque plus rapide : l’appel lent expire toujours.',
            },
            right: (now) => timedOut(now) === 0,
          },
          {
            says: { en: '1', fr: '1' },
            why: {
              en: 'Only the slow call times out. The next one finds the workers free.',
              fr: 'Seul l’appel lent expire. Le suivant trouve les workers libres.',
            },
            right: (now) => timedOut(now) === 1,
          },
          {
            says: { en: 'Still 3', fr: 'Toujours 3' },
            why: {
              en: 'That would be true if the servers kept working on the slow call.',
              fr: 'Ce serait vrai si les serveurs continuaient de traiter l’appel lent.',
            },
            right: (now) => timedOut(now) === 3,
          },
        ],
      },
    },
    {
      id: 'deadline-propagation',
      run: { variant: 'deadline' },
      twin: { variant: 'fixed' },
      fromMs: 1950,
      until: 5200,
      leadIn: {
        en: 'The same slow call is played twice. Compare the servers’ bars with the client’s.',
        fr: 'Le même appel lent est joué deux fois. Comparez les barres des serveurs à celles du client.',
      },
      says: {
        en: 'With **deadline propagation**, the client’s time limit travels with the call. When the time is up, all three servers cancel call 2, so call 3 finds them free. Only {lost} call times out, instead of {before}.',
        fr: 'Avec la **propagation de la deadline**, la limite fixée par le client accompagne l’appel. Les trois serveurs annulent l’appel 2 à l’échéance, et l’appel 3 les trouve libres. Le nombre de timeouts passe de {before} à {lost}.',
      },
      short: {
        en: 'With **deadline propagation**, every server stops when the client does.',
        fr: 'Avec la **propagation de la deadline**, les serveurs s’arrêtent en même temps que le client.',
      },
      numbers: (now) => ({ lost: timedOut(now), before: now.twin ? timedOut(now.twin) : 0 }),
      holds: [(now) => now.claims['no-work-for-nobody']?.verdict !== 'violated'],
    },
    {
      id: 'time-budget',
      run: {
        variant: 'deadline',
        parameters: { ...EXACT, requestRate: 0, workShop: 200, workPayment: 300 },
        interventions: ['ask client request at 1s'],
      },
      fromMs: 950,
      until: 1650,
      speed: 0.1,
      leadIn: {
        en: 'Now every server has some work to do. Watch how much time each one starts with.',
        fr: 'Cette fois, chaque serveur a un traitement à faire. Regardez de combien de temps chacun dispose.',
      },
      says: {
        en: 'Each server subtracts the time it has used, and passes on the remaining **time budget**. Here the shop works for 200 ms and passes on 800 ms. The payment service works for 300 ms, leaving 500 ms for the bank. All four budgets will run out at almost the same instant.',
        fr: 'Chaque serveur déduit le temps qu’il a consommé, et transmet le **budget de temps** restant. Ici, la boutique travaille 200 ms et transmet 800 ms. Le service de paiement travaille 300 ms, ce qui laisse 500 ms à la banque. Les quatre budgets expireront presque au même instant.',
      },
      short: {
        en: 'The **time budget** shrinks along the chain: 1 s, then 800 ms, then 500 ms.',
        fr: 'Le **budget de temps** diminue le long de la chaîne : 1 s, puis 800 ms, puis 500 ms.',
      },
      holds: [(now) => serversHolding(now, 1) === 3],
      question: {
        premise: {
          en: 'A client calls a shop, which calls a payment service, which calls a bank. The response returns along the same three hops. The client’s deadline travels with the call, and each server cancels its unfinished work when it expires.',
          fr: 'Un client appelle une boutique, qui appelle un service de paiement, qui appelle une banque. La réponse revient par les trois mêmes trajets. La deadline du client accompagne l’appel, et chaque serveur annule son travail inachevé quand elle expire.',
        },
        asks: {
          en: 'Now each hop takes 60 ms, and the bank completes a transfer 150 ms before the client’s deadline. How does the call end?',
          fr: 'Chaque trajet prend maintenant 60 ms, et la banque termine un virement 150 ms avant la deadline du client. Comment l’appel se termine-t-il ?',
        },
        answers: [
          {
            says: { en: 'In a success', fr: 'Par un succès' },
            why: {
              en: 'The response still has three hops to travel, which takes 180 ms.',
              fr: 'La réponse a encore trois trajets à faire, ce qui prend 180 ms.',
            },
            right: (now) => succeeded(now) === 1,
          },
          {
            says: { en: 'In a timeout, and the transfer is undone', fr: 'Par un timeout, et le virement est annulé' },
            why: {
              en: 'Cancellation stops work in progress. It doesn’t undo work that is done.',
              fr: 'L’annulation arrête un traitement en cours. Elle ne défait pas ce qui est terminé.',
            },
            right: (now) => timedOut(now) === 1 && now.metrics.doneUnheard === 0,
          },
          {
            says: { en: 'In a timeout, and the transfer stands', fr: 'Par un timeout, et le virement reste acquis' },
            why: {
              en: 'The bank finished in time, but its response needs 180 ms to come back.',
              fr: 'La banque a terminé à temps, mais sa réponse met 180 ms à revenir.',
            },
            right: (now) => now.metrics.doneUnheard === 1,
          },
        ],
      },
    },
    {
      id: 'unknown-outcome',
      run: {
        variant: 'deadline',
        parameters: { ...EXACT, requestRate: 0, latency: 60, workBank: 670 },
        interventions: ['ask client request at 1s'],
      },
      fromMs: 950,
      until: 2100,
      speed: 0.14,
      leadIn: {
        en: 'Follow the call there and back, and keep an eye on the client’s bar.',
        fr: 'Suivez l’appel à l’aller et au retour, en gardant un œil sur la barre du client.',
      },
      says: {
        en: 'The bank executed the transfer within its budget, but each hop takes time, and the response just missed the client’s deadline. A timeout means an **unknown outcome**: the client can’t tell whether the call was executed.',
        fr: 'La banque a exécuté le virement sans dépasser son budget, mais chaque trajet prend du temps, et la réponse est arrivée juste après la deadline du client. Un timeout laisse un **résultat indéterminé** : le client ignore si l’appel a été exécuté.',
      },
      short: {
        en: 'A timeout means an **unknown outcome**: here, the transfer went through.',
        fr: 'Un timeout laisse un **résultat indéterminé** : ici, le virement a bien eu lieu.',
      },
      nodes: ['client', 'bank'],
      holds: [(now) => timedOut(now) === 1 && Number(now.metrics.doneUnheard) === 1],
    },
  ],
  limits: {
    en: 'Timeouts bound the wait, and propagating the **deadline** frees the servers too. Neither makes a slow service faster, and neither undoes work that is already done. Before you **retry** a call that timed out, make sure that it is safe to repeat, for example with an **idempotency key**.',
    fr: 'Le timeout borne l’attente, et propager la **deadline** libère aussi les serveurs. Cela n’accélère pas un service lent, et ne défait pas ce qui est déjà fait. Avant un **retry**, assurez-vous que l’appel peut être répété sans risque, par exemple grâce à une **clé d’idempotence**.',
  },
}
