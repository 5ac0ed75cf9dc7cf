// A story about Ricart and Agrawala's algorithm: permissions, deferred replies and ties, then its cost and its weakness.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { MutexSettings } from '../../parameters.ts'
import { IDLE_CRASH, TIE, TWO_REQUESTS } from '../situations.ts'
import { areInside, lacksOnly } from './measurements.ts'

export const collectingPermissions: Walkthrough<MutexSettings> = {
  id: 'collecting-permissions',
  title: {
    en: 'How do peers take turns without a lock server?',
    fr: 'Comment se partager une ressource sans serveur de verrous ?',
  },
  minutes: 4,
  shows: 'picture',
  run: { variant: 'ricartAgrawala', ...TWO_REQUESTS },
  steps: [
    {
      id: 'permissions',
      run: { interventions: TWO_REQUESTS.interventions.slice(0, 1) },
      fromMs: 280,
      until: 540,
      speed: 0.05,
      leadIn: {
        en: 'Five peers share a resource, and @n3 wants it. Watch the four slots beside it.',
        fr: 'Cinq pairs se partagent une ressource, et @n3 la veut. Observez les quatre cases à côté de lui.',
      },
      says: {
        en: 'Only one peer at a time may be in the **critical section**, where it uses the resource. No node is in charge, so @n3 sends a request to all the others. Each reply is a permission, and with all four, @n3 enters.',
        fr: 'Un seul pair à la fois peut être en **section critique**, où il utilise la ressource. Comme aucun nœud ne commande, @n3 envoie une requête à tous les autres. Chaque réponse est une permission, et avec les quatre, @n3 entre.',
      },
      short: {
        en: 'A peer enters the **critical section** once all the others have given permission.',
        fr: 'Un pair entre en **section critique** quand tous les autres lui en ont donné la permission.',
      },
      nodes: ['n3'],
      holds: [areInside('n3')],
    },
    {
      id: 'deferred-reply',
      fromMs: 430,
      until: 750,
      speed: 0.05,
      leadIn: {
        en: 'This time, @n2 asks just after @n3. Count the replies that it gets.',
        fr: 'Cette fois, @n2 demande à entrer juste après @n3. Comptez les réponses qu’il reçoit.',
      },
      says: {
        en: 'The three idle peers reply immediately. @n3 is inside, so it defers its reply. It sends no refusal: one missing permission is enough to keep @n2 out.',
        fr: 'Les trois pairs inactifs répondent aussitôt. @n3 est en section critique, et diffère donc sa réponse. Il n’envoie aucun refus : une seule permission manquante suffit à retenir @n2.',
      },
      short: {
        en: '@n3 defers its reply while it is inside, so @n2 has to wait.',
        fr: '@n3 diffère sa réponse tant qu’il est en section critique : @n2 doit attendre.',
      },
      nodes: ['n2', 'n3'],
      holds: [areInside('n3'), lacksOnly('n2', 'n3')],
    },
    {
      id: 'handover',
      until: 1000,
      speed: 0.05,
      leadIn: {
        en: '@n3 is about to leave. Watch the empty slot of @n2.',
        fr: '@n3 va sortir. Observez la case vide de @n2.',
      },
      says: {
        en: 'On leaving, @n3 sends the reply that it had deferred, and @n2 enters one message later. This is Ricart and Agrawala’s algorithm. The two entries took {count} messages: four requests and four replies each.',
        fr: 'En sortant, @n3 envoie la réponse qu’il avait différée, et @n2 entre un message plus tard. C’est l’algorithme de Ricart et Agrawala. Les deux entrées ont coûté {count} messages : quatre requêtes et quatre réponses chacune.',
      },
      short: {
        en: 'The deferred reply lets @n2 in. Two entries took {count} messages.',
        fr: 'La réponse différée fait entrer @n2. Deux entrées ont coûté {count} messages.',
      },
      numbers: ({ metrics }) => ({ count: Number(metrics.messages) }),
      nodes: ['n2'],
      holds: [areInside('n2')],
      question: {
        premise: {
          en: 'Five peers use Ricart and Agrawala’s algorithm for mutual exclusion. To enter the critical section, a peer sends a request to all the others, and waits for their replies. So far, the requests have come one after another.',
          fr: 'Cinq pairs appliquent l’algorithme d’exclusion mutuelle de Ricart et Agrawala. Pour entrer en section critique, un pair envoie une requête à tous les autres, et attend leurs réponses. Jusqu’ici, les requêtes sont venues l’une après l’autre.',
        },
        asks: {
          en: 'Now @n2 and @n4 ask at the same instant, and their requests cross. What happens?',
          fr: 'Cette fois, @n2 et @n4 demandent au même instant, et leurs requêtes se croisent. Que se passe-t-il ?',
        },
        answers: [
          {
            says: { en: 'Each waits for the other', fr: 'Chacun attend l’autre' },
            why: {
              en: 'That would happen if every waiting peer deferred its replies. It only defers requests that come after its own.',
              fr: 'Ce serait le cas si tout demandeur différait ses réponses. Il ne diffère que les requêtes classées après la sienne.',
            },
            right: areInside(),
          },
          {
            says: { en: 'One of them enters', fr: 'L’un des deux entre' },
            why: {
              en: 'Both rank the two requests in the same way, so exactly one of them gives way.',
              fr: 'Tous deux classent les requêtes de la même façon : un seul cède donc la place.',
            },
            right: areInside('n2'),
          },
          {
            says: { en: 'Both enter', fr: 'Les deux entrent' },
            why: {
              en: 'That would happen if only a peer that is already inside deferred its replies.',
              fr: 'Ce serait le cas si seul un pair déjà en section critique différait ses réponses.',
            },
            right: areInside('n2', 'n4'),
          },
        ],
      },
    },
    {
      id: 'timestamps',
      run: TIE,
      fromMs: 280,
      until: 600,
      speed: 0.05,
      leadIn: {
        en: 'The two requests cross. Compare their timestamps, and see who replies to whom.',
        fr: 'Les deux requêtes se croisent. Comparez leurs estampilles, et regardez qui répond à qui.',
      },
      says: {
        en: 'Each request carries a timestamp from its peer’s **Lamport clock**, and the lower one goes first. Here both are 1, so the lower id decides. @n4 replies to @n2, whereas @n2 defers its reply and enters.',
        fr: 'Chaque requête porte une estampille, tirée de l’**horloge de Lamport** de son pair, et la plus petite passe en premier. Ici, les deux valent 1 : le plus petit identifiant l’emporte. @n4 répond à @n2, tandis que @n2 diffère sa réponse et entre.',
      },
      short: {
        en: 'The lower timestamp goes first, and the lower id breaks a tie.',
        fr: 'La plus petite estampille passe en premier, et le plus petit identifiant départage les égalités.',
      },
      nodes: ['n2', 'n4'],
      holds: [areInside('n2'), lacksOnly('n4', 'n2')],
      question: {
        premise: {
          en: 'Five peers, n1 to n5, use Ricart and Agrawala’s algorithm for mutual exclusion, with no failure detector. No peer is in the critical section, or waiting to enter it.',
          fr: 'Cinq pairs, de n1 à n5, appliquent l’algorithme d’exclusion mutuelle de Ricart et Agrawala, sans détecteur de pannes. Aucun n’est en section critique, ni n’attend d’y entrer.',
        },
        asks: {
          en: 'Suppose that @n5, which wants nothing, crashes. @n3 then asks to enter. Does it get in?',
          fr: 'Supposons que @n5, qui ne demande rien, plante. @n3 demande ensuite à entrer. Y parvient-il ?',
        },
        answers: [
          {
            says: { en: 'No, it keeps waiting', fr: 'Non, il continue d’attendre' },
            why: {
              en: 'It needs a reply from every peer, even from one that wants nothing.',
              fr: 'Il lui faut la réponse de chaque pair, même de celui qui ne demande rien.',
            },
            right: lacksOnly('n3', 'n5'),
          },
          {
            says: { en: 'Yes, a majority has replied', fr: 'Oui, une majorité a répondu' },
            why: {
              en: 'Idle peers reply to every request, so two peers could each have a majority.',
              fr: 'Les pairs inactifs répondent à toutes les requêtes : deux pairs pourraient donc avoir chacun une majorité.',
            },
            right: areInside('n3'),
          },
        ],
      },
    },
    {
      id: 'crash',
      run: IDLE_CRASH,
      fromMs: 150,
      until: 700,
      speed: 0.08,
      leadIn: {
        en: '@n5 crashes, then @n3 asks. Watch the slots of @n3.',
        fr: '@n5 plante, puis @n3 demande à entrer. Observez les cases de @n3.',
      },
      says: {
        en: 'The critical section is empty, but @n3 cannot enter. For all it knows, @n5 is inside and has deferred its reply. Unless @n5 comes back, this wait never ends, which is **starvation**.',
        fr: 'La section critique est vide, mais @n3 ne peut pas entrer. Pour lui, @n5 s’y trouve peut-être et a différé sa réponse. Si @n5 ne revient pas, cette attente est sans fin : c’est la **famine**.',
      },
      short: {
        en: 'The crash of any peer causes **starvation**, since its permission never comes.',
        fr: 'Le crash de n’importe quel pair provoque la **famine**, car sa permission n’arrive jamais.',
      },
      nodes: ['n3', 'n5'],
      holds: [areInside(), lacksOnly('n3', 'n5')],
    },
    {
      id: 'central-server',
      run: { variant: 'central', ...IDLE_CRASH },
      fromMs: 150,
      until: 950,
      speed: 0.1,
      leadIn: {
        en: 'Here is the same crash, with a server that grants one request at a time. Count the messages.',
        fr: 'Voici le même crash, avec un serveur qui accorde une requête à la fois. Comptez les messages.',
      },
      says: {
        en: '@n3 needs only one permission, so the crash of @n5 does not matter. Its turn costs {count} messages: a request, a grant and a release. But @server is now a **single point of failure**.',
        fr: '@n3 n’a besoin que d’une permission : le crash de @n5 est sans effet. Son tour coûte {count} messages : une requête, une autorisation et une libération. Mais @server devient un **point unique de défaillance**.',
      },
      short: {
        en: 'A server needs {count} messages per entry, but is a **single point of failure**.',
        fr: 'Avec un serveur, {count} messages suffisent, mais c’est un **point unique de défaillance**.',
      },
      numbers: ({ metrics }) => ({ count: Number(metrics.messages) }),
      nodes: ['server'],
      holds: [({ metrics }) => metrics.entries === 1],
    },
  ],
  limits: {
    en: 'Without a server, each entry costs two messages for every other peer, and any crash blocks them all. Real systems therefore prefer a replicated lock server, which takes the lock back from a silent holder.',
    fr: 'Sans serveur, chaque entrée coûte deux messages par autre pair, et le moindre crash les bloque tous. Les systèmes réels préfèrent donc un serveur de verrous répliqué, qui reprend le verrou à un détenteur silencieux.',
  },
}
