// A story about adding a shard: how many keys move, how they stay reachable, and why a hot key remains a problem.

import type { Instant, Walkthrough, WalkthroughRun } from '../../../../pattern-api/walkthrough.ts'
import type { ShardingSettings } from '../../parameters.ts'
import { EASY_TO_FOLLOW, HOT_KEY } from '../situations.ts'
import { failures, isRebalanced, keysOf, moved } from './measurements.ts'

const CRASH_MS = 3000
const JOIN_MS = 8000

/** Slow enough to follow a key from one shard to another. */
const SPEED = 0.45

const JOIN = `do shard5 join at ${JOIN_MS}ms`

const WITH_HOT_KEY: Partial<WalkthroughRun<ShardingSettings>> = {
  variant: 'consistentHash',
  parameters: { ...HOT_KEY, keys: EASY_TO_FOLLOW.keys },
  untilMs: 13_000,
  interventions: [JOIN],
}

/** The failures in three seconds with the fifth shard, as a share of those in the three seconds before it joined. */
const remainingFailures = (now: Instant) =>
  failures(now, JOIN_MS + 1000, JOIN_MS + 4000) / failures(now, JOIN_MS - 3000, JOIN_MS)

export const addingAShard: Walkthrough<ShardingSettings> = {
  id: 'one-more-machine',
  title: { en: 'Adding a shard', fr: 'Ajouter un shard' },
  minutes: 5,
  run: {
    variant: 'modulo',
    parameters: EASY_TO_FOLLOW,
    untilMs: 14_000,
    interventions: [`crash shard2 at ${CRASH_MS}ms`],
  },
  shows: 'picture',
  steps: [
    {
      id: 'hash-mod-n',
      leadIn: {
        en: 'Each dot in a shard is a stored key. Watch where the router sends each request.',
        fr: 'Chaque point dans un shard est une clé stockée. Regardez où le routeur envoie chaque requête.',
      },
      fromMs: 300,
      speed: SPEED,
      hides: ['shard5'],
      until: CRASH_MS - 100,
      says: {
        en: 'Our 50 keys are split across four machines, called **shards**. To find a key, the router computes its hash, a number derived from its name. It divides the hash by 4, and the remainder selects the shard. This rule is called **hash mod N**.',
        fr: 'Nos 50 clés sont réparties sur quatre machines, appelées **shards**. Pour trouver une clé, le routeur transforme son nom en un nombre, son hash. Il divise ce hash par 4, et le reste désigne le shard. Cette règle s’appelle le **hachage modulo N**.',
      },
      short: {
        en: 'With **hash mod N**, we divide a key’s hash by N, and the remainder selects its **shard**.',
        fr: 'Avec le **hachage modulo N**, le reste de la division du hash désigne le **shard** de la clé.',
      },
      question: {
        premise: {
          en: 'A store splits 50 keys across four shards, without replication. A router finds a key’s shard by hash mod N, and N = 4 is set in its configuration.',
          fr: 'Un stockage répartit 50 clés sur quatre shards, sans réplication. Un routeur trouve le shard d’une clé par hachage modulo N, et N = 4 est fixé dans sa configuration.',
        },
        asks: {
          en: 'Suppose @shard2 crashes. Which requests fail?',
          fr: 'Supposons que @shard2 plante. Quelles requêtes échouent ?',
        },
        answers: [
          {
            says: { en: 'Only the requests for its keys', fr: 'Seulement celles qui portent sur ses clés' },
            why: {
              en: 'Each key is stored on exactly one shard, and the other shards keep working.',
              fr: 'Chaque clé est stockée sur un seul shard, et les autres shards continuent de fonctionner.',
            },
            right: true,
          },
          {
            says: {
              en: 'None, because the router tries another shard',
              fr: 'Aucune, car le routeur essaie un autre shard',
            },
            why: {
              en: 'No other shard has a copy of those keys. Sharding splits data, but does not replicate it.',
              fr: 'Aucun autre shard n’a de copie de ces clés. Le sharding répartit les données, mais ne les réplique pas.',
            },
            right: false,
          },
          {
            says: {
              en: 'Most, because the router now divides by 3',
              fr: 'La plupart, car le routeur divise désormais par 3',
            },
            why: {
              en: 'A crash does not change the rule. The router still divides by 4, so it finds the other keys where they were.',
              fr: 'Un crash ne change pas la règle. Le routeur divise toujours par 4, et trouve donc les autres clés à leur place.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'shard-crash',
      leadIn: {
        en: '@shard2 is about to crash. Watch which requests get a response.',
        fr: '@shard2 va planter. Regardez quelles requêtes obtiennent une réponse.',
      },
      speed: SPEED,
      hides: ['shard5'],
      until: CRASH_MS + 4000,
      says: {
        en: '@shard2 has crashed, so its {keys} keys are unavailable. So far, {failed} requests for those keys have failed. The other three shards keep serving their keys as usual.',
        fr: '@shard2 a planté : ses {keys} clés sont indisponibles. Pour l’instant, {failed} requêtes sur ces clés ont échoué. Les trois autres shards servent leurs clés normalement.',
      },
      short: {
        en: 'When a shard crashes, only its own keys become unavailable.',
        fr: 'Quand un shard plante, seules ses clés deviennent indisponibles.',
      },
      numbers: (now) => ({
        keys: EASY_TO_FOLLOW.keys - ['shard1', 'shard3', 'shard4'].reduce((sum, id) => sum + keysOf(now, id), 0),
        failed: failures(now),
      }),
      holds: [({ metrics }) => Number(metrics.unknown) > 1 && metrics.failed === 0],
      question: {
        premise: {
          en: 'A router spreads 50 keys over four shards: it divides a key’s hash by 4, and the remainder selects the shard. @shard2 has been down for a while.',
          fr: 'Un routeur répartit 50 clés sur quatre shards : il divise le hash d’une clé par 4, et le reste désigne le shard. @shard2 est en panne depuis un moment.',
        },
        asks: {
          en: '@shard2 restarts. We then add a fifth shard, so hashes are now divided by 5. How many of the 50 keys must move?',
          fr: '@shard2 redémarre. On ajoute ensuite un cinquième shard : les hash sont désormais divisés par 5. Sur les 50 clés, combien faut-il en déplacer ?',
        },
        answers: [
          {
            says: { en: 'About 10', fr: 'Environ 10' },
            why: {
              en: 'The new shard needs only 10 keys, but the remainder also changes for most of the other keys.',
              fr: 'Le nouveau shard n’a besoin que de 10 clés, mais le reste de la division change aussi pour la plupart des autres clés.',
            },
            right: (now) => moved(now) < 18,
          },
          {
            says: { en: 'About 25', fr: 'Environ 25' },
            why: {
              en: 'Half of the keys would have to keep the same remainder, but only one key in five does.',
              fr: 'Il faudrait pour cela qu’une clé sur deux garde le même reste. Or seule une sur cinq le garde.',
            },
            right: (now) => moved(now) >= 18 && moved(now) < 33,
          },
          {
            says: { en: 'About 40', fr: 'Environ 40' },
            why: {
              en: 'Only one number in five leaves the same remainder when divided by 4 and by 5.',
              fr: 'Seul un nombre sur cinq donne le même reste quand on le divise par 4 et par 5.',
            },
            right: (now) => moved(now) >= 33,
          },
        ],
      },
      advice: {
        en: 'Most people answer 10, which is the new shard’s fair share. Have them divide 7, 8 and 9 by 4 and then by 5, and compare the remainders.',
        fr: 'La plupart répondent 10, soit la juste part du nouveau shard. Demandez-leur de diviser 7, 8 et 9 par 4 puis par 5, et de comparer les restes.',
      },
    },
    {
      id: 'rebalancing',
      run: { interventions: [JOIN] },
      leadIn: {
        en: '@shard5 joins. A key turns hollow if it has to move, and it keeps its colour wherever it goes.',
        fr: '@shard5 arrive. Une clé qui doit être déplacée devient creuse, et elle garde sa couleur où qu’elle aille.',
      },
      speed: SPEED,
      fromMs: JOIN_MS - 100,
      until: isRebalanced,
      says: {
        en: 'Moving keys after adding a shard is called **rebalancing**. Here, {moved} keys moved, because dividing by 5 changes most remainders. Only {toNew} of them went to @shard5. The other {between} just went from one old shard to another, so the colours are now mixed everywhere.',
        fr: 'Déplacer des clés après l’ajout d’un shard s’appelle le **rééquilibrage**. Ici, {moved} clés ont été déplacées, car diviser par 5 change la plupart des restes. Seules {toNew} sont allées sur @shard5. Les {between} autres n’ont fait que passer d’un ancien shard à un autre : les couleurs sont mélangées partout.',
      },
      short: {
        en: 'Dividing by 5 changes most remainders, so the **rebalancing** moves most keys.',
        fr: 'Diviser par 5 change la plupart des restes : le **rééquilibrage** déplace donc la plupart des clés.',
      },
      numbers: (now) => ({
        moved: moved(now),
        toNew: keysOf(now, 'shard5'),
        between: moved(now) - keysOf(now, 'shard5'),
      }),
      holds: [(now) => moved(now) - keysOf(now, 'shard5') > keysOf(now, 'shard5')],
    },
    {
      id: 'consistent-hashing',
      leadIn: {
        en: 'Now the router places keys and shards on a ring. Watch the ring when @shard5 joins.',
        fr: 'Cette fois, le routeur place les clés et les shards sur un anneau. Regardez l’anneau quand @shard5 arrive.',
      },
      speed: SPEED,
      run: { variant: 'consistentHash', parameters: { ...EASY_TO_FOLLOW, virtualNodes: 1 }, interventions: [JOIN] },
      fromMs: JOIN_MS - 1000,
      until: isRebalanced,
      says: {
        en: '**Consistent hashing** avoids this waste. Keys and shards are placed on a ring by their hash, and each key belongs to the next shard clockwise. @shard5 takes over the {moved} keys on its arc, and no other key moves. However, the arcs are so uneven that @shard2 has no keys left.',
        fr: 'Le **hachage cohérent** évite ce gaspillage. Clés et shards sont placés sur un anneau selon leur hash, et chaque clé appartient au shard qui la suit dans le sens horaire. @shard5 reprend les {moved} clés de son arc, et aucune autre clé ne bouge. Mais les arcs sont si inégaux que @shard2 est vide.',
      },
      short: {
        en: 'With **consistent hashing**, the new shard takes over one arc, and no other key moves.',
        fr: 'Avec le **hachage cohérent**, le nouveau shard reprend un arc de l’anneau, et aucune autre clé ne bouge.',
      },
      numbers: (now) => ({ moved: moved(now) }),
      holds: [(now) => moved(now) === keysOf(now, 'shard5'), (now) => keysOf(now, 'shard2') === 0],
    },
    {
      id: 'virtual-nodes',
      run: { interventions: [JOIN] },
      leadIn: {
        en: 'Each shard now has 100 points on the ring. Compare the two rules as @shard5 joins.',
        fr: 'Chaque shard a maintenant 100 points sur l’anneau. Comparez les deux règles quand @shard5 arrive.',
      },
      speed: SPEED,
      fromMs: JOIN_MS - 100,
      twin: { variant: 'consistentHash' },
      until: (now) => isRebalanced(now) && now.twin !== undefined && isRebalanced(now.twin),
      says: {
        en: 'To spread the keys evenly, each shard gets 100 points on the ring, called **virtual nodes**. @shard5 now takes a few keys from several shards, as their colours show. Consistent hashing moves {ring} keys, whereas hash mod N moves {moved}.',
        fr: 'Pour mieux répartir les clés, on donne à chaque shard 100 points sur l’anneau, appelés **nœuds virtuels**. @shard5 reprend alors quelques clés à plusieurs shards, comme le montrent leurs couleurs. Le hachage cohérent déplace {ring} clés, contre {moved} pour le modulo.',
      },
      short: {
        en: 'With **virtual nodes**, the new shard takes a few keys from several shards.',
        fr: 'Avec des **nœuds virtuels**, le nouveau shard reprend quelques clés à plusieurs shards.',
      },
      numbers: (now) => ({ moved: moved(now), ring: now.twin ? moved(now.twin) : 0 }),
      holds: [({ twin }) => twin !== undefined && moved(twin) === keysOf(twin, 'shard5')],
      question: {
        premise: {
          en: 'A shard is added to a store, and some keys must move to it, one at a time. The router immediately sends every request to the key’s new shard. A shard knows only the keys that it holds.',
          fr: 'On ajoute un shard à un stockage, et certaines clés doivent y être déplacées, une à une. Le routeur envoie aussitôt chaque requête au nouveau shard de la clé. Un shard ne connaît que les clés qu’il détient.',
        },
        asks: {
          en: 'Rebalancing takes time. What if a client looks for a key on its new shard before the key has arrived?',
          fr: 'Un rééquilibrage prend du temps. Que se passe-t-il si un client cherche une clé sur son nouveau shard avant qu’elle y soit ?',
        },
        answers: [
          {
            says: { en: 'It waits until the key arrives', fr: 'Il attend que la clé arrive' },
            why: {
              en: 'The new shard does not know which keys are still to come, so it has no reason to wait.',
              fr: 'Le nouveau shard ignore quelles clés doivent encore arriver : il n’a donc aucune raison d’attendre.',
            },
            right: ({ metrics }) => metrics.notFound === 0,
          },
          {
            says: { en: 'It is told that the key does not exist', fr: 'On lui répond que la clé n’existe pas' },
            why: {
              en: 'The new shard cannot tell a key that is on its way from a key that does not exist.',
              fr: 'Le nouveau shard ne peut pas distinguer une clé en route d’une clé qui n’existe pas.',
            },
            right: ({ metrics }) => Number(metrics.notFound) > 0,
          },
        ],
      },
    },
    {
      id: 'redirects',
      leadIn: {
        en: 'The keys move again, with and without a safeguard. Watch the responses that return to the router.',
        fr: 'Les clés migrent de nouveau, avec et sans protection. Regardez les réponses qui reviennent au routeur.',
      },
      speed: SPEED,
      run: { parameters: { ...EASY_TO_FOLLOW, requestRate: 6, redirects: false }, interventions: [JOIN] },
      twin: { parameters: { redirects: true } },
      fromMs: JOIN_MS - 100,
      until: JOIN_MS + 3000,
      says: {
        en: 'When requests go straight to the new shard, {missed} reads get “not found” for keys that exist. The solution is to ask the old shard first. It serves the key if it still has it, and otherwise redirects the request to the new shard. With these redirects, every read finds its key.',
        fr: 'Quand on s’adresse directement au nouveau shard, {missed} lectures ne trouvent rien, alors que leur clé existe. La solution consiste à interroger d’abord l’ancien shard. Il répond s’il a encore la clé. Sinon, il redirige la requête vers le nouveau. Grâce à ces redirections, toutes les lectures trouvent leur clé.',
      },
      short: {
        en: 'Redirects keep every key readable during a rebalancing.',
        fr: 'Grâce aux redirections, toutes les clés restent lisibles pendant un rééquilibrage.',
      },
      numbers: ({ metrics }) => ({ missed: Number(metrics.notFound) }),
      holds: [({ metrics, twin }) => Number(metrics.notFound) > 0 && twin?.metrics.notFound === 0],
    },
    {
      id: 'hot-key',
      leadIn: {
        en: 'The diamond is a very popular key. Watch the queue in front of each shard.',
        fr: 'Le losange est une clé très demandée. Surveillez la file d’attente devant chaque shard.',
      },
      speed: SPEED,
      hides: ['shard5'],
      run: WITH_HOT_KEY,
      fromMs: 0,
      until: 3000,
      says: {
        en: 'Now most requests are for one key, such as a celebrity’s profile. This **hot key** overloads @shard2, while the other shards are nearly idle. Its queue is full, and {failed} requests have failed in 3 seconds.',
        fr: 'À présent, la plupart des requêtes portent sur une seule clé, par exemple le profil d’une célébrité. Cette **clé chaude** surcharge @shard2, alors que les autres shards sont presque inactifs. Sa file est pleine, et {failed} requêtes ont échoué en 3 secondes.',
      },
      short: {
        en: 'A **hot key** overloads its shard while the other shards are nearly idle.',
        fr: 'Une **clé chaude** surcharge son shard, alors que les autres sont presque inactifs.',
      },
      numbers: (now) => ({ failed: failures(now) }),
      parts: ['failures'],
      nodes: ['shard2'],
      question: {
        premise: {
          en: 'A store spreads its keys over four shards. Most requests are for one key, such as a celebrity’s profile. This hot key overloads @shard2, while the other shards are nearly idle, and {failed} requests have failed in 3 seconds.',
          fr: 'Un stockage répartit ses clés sur quatre shards. La plupart des requêtes portent sur une seule clé, par exemple le profil d’une célébrité. Cette clé chaude surcharge @shard2, alors que les autres shards sont presque inactifs, et {failed} requêtes ont échoué en 3 secondes.',
        },
        asks: {
          en: 'We add a fifth shard, which takes over a fifth of the keys. What happens to the failures?',
          fr: 'On ajoute un cinquième shard, qui reprend un cinquième des clés. Que deviennent les échecs ?',
        },
        answers: [
          {
            says: { en: 'They stop', fr: 'Ils cessent' },
            why: {
              en: 'The extra capacity only serves other keys. All requests for the hot key still go to one shard.',
              fr: 'La capacité ajoutée ne sert qu’aux autres clés. Toutes les requêtes sur la clé chaude vont encore au même shard.',
            },
            right: (now) => remainingFailures(now) < 0.2,
          },
          {
            says: { en: 'They drop by about half', fr: 'Ils diminuent à peu près de moitié' },
            why: {
              en: 'Two shards would have to share the requests for the hot key, but a key is stored on only one.',
              fr: 'Il faudrait que deux shards se partagent les requêtes sur la clé chaude. Or une clé n’est stockée que sur un seul.',
            },
            right: (now) => remainingFailures(now) >= 0.2 && remainingFailures(now) < 0.7,
          },
          {
            says: { en: 'They go on at about the same rate', fr: 'Ils continuent à peu près au même rythme' },
            why: {
              en: 'Whichever shard stores the hot key receives every request for it.',
              fr: 'Le shard qui stocke la clé chaude reçoit toutes les requêtes qui la concernent.',
            },
            right: (now) => remainingFailures(now) >= 0.7,
          },
        ],
      },
      advice: {
        en: 'Many people expect fewer failures. Ask them which shard will receive the requests for the hot key once there are five shards.',
        fr: 'Beaucoup s’attendent à moins d’échecs. Demandez quel shard recevra les requêtes sur la clé chaude une fois qu’il y aura cinq shards.',
      },
    },
    {
      id: 'more-shards',
      leadIn: {
        en: '@shard5 joins. Keep an eye on the hot key, and on the queue in front of it.',
        fr: '@shard5 arrive. Gardez un œil sur la clé chaude, et sur la file d’attente de son shard.',
      },
      fromMs: JOIN_MS - 100,
      speed: SPEED,
      run: WITH_HOT_KEY,
      until: JOIN_MS + 4000,
      says: {
        en: '@shard5 has taken over {keys} keys, but they receive little traffic. The hot key is still on @shard2, which is still overloaded. Requests keep failing as fast as before.',
        fr: '@shard5 a repris {keys} clés, mais elles sont peu demandées. La clé chaude est toujours sur @shard2, qui reste surchargé. Les requêtes échouent toujours au même rythme.',
      },
      short: {
        en: 'Adding shards does not help, because a single key cannot be split.',
        fr: 'Ajouter des shards ne sert à rien, car une clé ne se divise pas.',
      },
      numbers: (now) => ({ keys: keysOf(now, 'shard5') }),
      nodes: ['shard2', 'shard5'],
      parts: ['failures'],
      holds: [(now) => remainingFailures(now) > 0.8],
    },
  ],
  limits: {
    en: 'Sharding spreads the keys evenly, but not always the requests. A cache can take the load off a hot key. Sharding also makes no copies. To survive a crash, each shard needs replicas.',
    fr: 'Le sharding répartit bien les clés, mais pas forcément les requêtes. Un cache peut absorber les lectures d’une clé chaude. Par ailleurs, le sharding ne fait aucune copie. Pour survivre à un crash, chaque shard a besoin de réplicas.',
  },
}
