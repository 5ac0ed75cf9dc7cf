// The story: writes go down the chain, a crash is repaired, and CRAQ lets every server answer reads.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ChainSettings } from '../../parameters.ts'
import { isViolated, resultsOf, versionsOf } from '../measurements.ts'
import { MIDDLE_CRASH, QUIET, THREE_WRITES, TWO_READS } from '../situations.ts'

const CRASH = { interventions: MIDDLE_CRASH }
const READS_ANYWHERE = { variant: 'anyNode', interventions: TWO_READS }

export const headToTail: Walkthrough<ChainSettings> = {
  id: 'head-to-tail',
  title: {
    en: 'How does a chain keep its replicas consistent?',
    fr: 'Comment une chaîne garde-t-elle ses réplicas cohérents ?',
  },
  minutes: 4,
  shows: 'picture',
  run: { variant: 'tail', parameters: QUIET, untilMs: 4000, interventions: THREE_WRITES },
  steps: [
    {
      id: 'staircase',
      fromMs: 40,
      until: 670,
      leadIn: {
        en: '@writer sends three writes. Watch the stack of each server.',
        fr: '@writer envoie trois écritures. Observez la pile de chaque serveur.',
      },
      says: {
        en: 'In **chain replication**, every write enters at the **head**, and each server passes it to the next, down to the **tail**. The stacks form a staircase: no server ever has a write that its predecessor lacks.',
        fr: 'Dans la **réplication en chaîne**, chaque écriture entre par la **tête**, puis passe de serveur en serveur jusqu’à la **queue**. Les piles forment un escalier : aucun serveur n’a jamais une écriture qui manque à son prédécesseur.',
      },
      short: {
        en: 'Writes enter at the **head**, and move down the chain to the **tail**.',
        fr: 'Les écritures entrent par la **tête**, et descendent la chaîne jusqu’à la **queue**.',
      },
      hides: ['master', 'reader'],
      holds: [(instant) => versionsOf(instant) === '3 2 1'],
    },
    {
      id: 'commit',
      until: 1750,
      leadIn: {
        en: 'Follow the ticks that travel back, then the question that @reader sends.',
        fr: 'Suivez les coches qui remontent la chaîne, puis la question que pose @reader.',
      },
      says: {
        en: 'A write is committed when it reaches the tail, because every server then has it. Acknowledgements travel back, and turn each hollow, **dirty** version into a **clean** one. Reads go to the tail, which only has committed writes.',
        fr: 'Une écriture est validée quand elle atteint la queue, car tous les serveurs l’ont alors reçue. Les acquittements remontent, et chaque version **sale**, dessinée en creux, devient **propre**. Les lectures s’adressent à la queue, qui n’a que des écritures validées.',
      },
      short: {
        en: 'The tail commits each write, and answers the reads.',
        fr: 'La queue valide chaque écriture, et répond aux lectures.',
      },
      nodes: ['s3'],
      hides: ['master'],
      holds: [(instant) => resultsOf(instant, 'reader') === '3'],
    },
    {
      id: 'crash',
      run: CRASH,
      fromMs: 590,
      until: 1750,
      leadIn: {
        en: 'In a new run, x=1 is committed and two more writes set off. Watch @s2.',
        fr: 'Dans une nouvelle exécution, x=1 est validé et deux autres écritures partent. Observez @s2.',
      },
      says: {
        en: '@s2 has crashed, so x=2 and x=3 never got past it. @master no longer receives its **heartbeats**, and removes it from the chain. @s3 will now come directly after @s1.',
        fr: '@s2 a planté, si bien que x=2 et x=3 ne sont pas allés plus loin. @master ne reçoit plus ses **heartbeats**, et le retire de la chaîne. @s3 va succéder directement à @s1.',
      },
      short: {
        en: '@s2 has crashed, and @master removes it from the chain.',
        fr: '@s2 a planté, et @master le retire de la chaîne.',
      },
      nodes: ['s2'],
      holds: [(instant) => versionsOf(instant) === '3 - 1'],
      question: {
        premise: {
          en: 'In chain replication, writes go from @s1, the head, through @s2 to @s3, the tail. @s1 passed on x=2 and x=3, but @s2 crashed before forwarding them. The master removes it, so @s3 now comes directly after @s1.',
          fr: 'En réplication en chaîne, les écritures vont de @s1, la tête, à @s3, la queue, en passant par @s2. @s1 a transmis x=2 et x=3, mais @s2 a planté avant de les faire suivre. Le master le retire : @s3 succède directement à @s1.',
        },
        asks: { en: 'What happens to x=2 and x=3?', fr: 'Que deviennent x=2 et x=3 ?' },
        answers: [
          {
            says: { en: '@s1 discards them', fr: '@s1 les supprime' },
            why: {
              en: 'No server ever undoes a write. @s1 keeps both, and only has to pass them on.',
              fr: 'Aucun serveur n’annule jamais une écriture. @s1 garde les deux, et n’a plus qu’à les transmettre.',
            },
            right: false,
          },
          {
            says: { en: '@writer must send them again', fr: '@writer doit les renvoyer' },
            why: {
              en: 'The head still has them, so the chain can finish the job without @writer.',
              fr: 'La tête les possède toujours : la chaîne peut donc terminer le travail sans @writer.',
            },
            right: false,
          },
          {
            says: { en: '@s1 sends them to @s3', fr: '@s1 les envoie à @s3' },
            why: {
              en: 'A server keeps each write until the tail has acknowledged it, for just this case.',
              fr: 'Un serveur conserve chaque écriture jusqu’à son acquittement par la queue, précisément pour ce cas.',
            },
            right: (instant) => versionsOf(instant) === '3 - 3',
          },
        ],
      },
    },
    {
      id: 'splice',
      run: CRASH,
      until: 2950,
      leadIn: {
        en: '@master talks to each remaining server in turn, starting with the tail.',
        fr: '@master s’adresse tour à tour aux serveurs restants, en commençant par la queue.',
      },
      says: {
        en: '@s3 reported that it had version 1, so @s1 resent versions 2 and 3, and both are now committed. One number was enough to repair the chain, since the shorter stack is always the bottom of the taller one.',
        fr: '@s3 a signalé qu’il en était à la version 1. @s1 lui a donc renvoyé les versions 2 et 3, qui sont maintenant validées. Un seul nombre a suffi à réparer la chaîne, car la pile la plus basse est toujours le début de la plus haute.',
      },
      short: {
        en: '@s1 resends what @s3 lacks, and the chain works again.',
        fr: '@s1 renvoie à @s3 ce qui lui manque, et la chaîne fonctionne de nouveau.',
      },
      nodes: ['s1', 's3'],
      holds: [(instant) => resultsOf(instant, 'writer') === '1 2 3'],
    },
    {
      id: 'read-the-head',
      run: READS_ANYWHERE,
      fromMs: 1190,
      until: 1750,
      leadIn: {
        en: 'To spare the tail, we now let any server answer reads. Follow the one that goes to the head.',
        fr: 'Pour soulager la queue, laissons chaque serveur répondre aux lectures. Suivez celle qui s’adresse à la tête.',
      },
      says: {
        en: 'The head has returned its newest version, x=2, while that write is crossing a slow link. @reader will now read again, this time from the tail.',
        fr: 'La tête a renvoyé sa version la plus récente, x=2, alors que cette écriture traverse un lien lent. @reader va maintenant relire x, cette fois en queue de chaîne.',
      },
      short: {
        en: 'The head has returned x=2. @reader will ask the tail next.',
        fr: 'La tête a renvoyé x=2. @reader va maintenant interroger la queue.',
      },
      nodes: ['reader'],
      holds: [(instant) => resultsOf(instant, 'reader') === '2'],
      question: {
        premise: {
          en: 'In chain replication, x=1 is committed, and x=2 is still crossing a slow link from the head. This variant lets any server handle reads, and the head has just returned x=2 to a reader. That reader now reads from the tail.',
          fr: 'En réplication en chaîne, x=1 est validée, et x=2 traverse encore un lien lent depuis la tête. Cette variante permet de lire sur n’importe quel serveur, et la tête vient de renvoyer x=2 à un lecteur. Celui-ci relit maintenant x en queue de chaîne.',
        },
        asks: {
          en: 'The read reaches the tail before the write does. What does the tail do?',
          fr: 'La lecture atteint la queue avant l’écriture. Que fait la queue ?',
        },
        answers: [
          {
            says: { en: 'It returns x=1', fr: 'Elle renvoie x=1' },
            why: {
              en: 'It answers from its own history, in which x=1 is the last write.',
              fr: 'Elle répond d’après son propre historique, dont x=1 est la dernière écriture.',
            },
            right: (instant) => resultsOf(instant, 'reader') === '2 1',
          },
          {
            says: { en: 'It waits, then returns x=2', fr: 'Elle attend, puis renvoie x=2' },
            why: {
              en: 'Nothing tells the tail that a write is on its way, so it has no reason to wait.',
              fr: 'Rien n’indique à la queue qu’une écriture est en route : elle n’a aucune raison d’attendre.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'back-in-time',
      run: READS_ANYWHERE,
      fromMs: 2190,
      until: 2650,
      leadIn: { en: 'Watch the values that @reader collects.', fr: 'Observez les valeurs que reçoit @reader.' },
      says: {
        en: '@reader saw x=2, and then the older x=1. A single copy could never do that, so **linearizability** is violated. The head gave away a write that was not committed.',
        fr: '@reader a vu x=2, puis l’ancienne valeur x=1. Une copie unique ne ferait jamais cela : la **linéarisabilité** est violée. La tête a dévoilé une écriture qui n’était pas validée.',
      },
      short: {
        en: '@reader saw x=2, then x=1, which violates **linearizability**.',
        fr: '@reader a vu x=2, puis x=1, ce qui viole la **linéarisabilité**.',
      },
      nodes: ['reader'],
      holds: [(instant) => isViolated(instant, 'linearizable')],
    },
    {
      id: 'craq',
      run: { variant: 'craq', interventions: TWO_READS },
      fromMs: 1290,
      until: 2650,
      leadIn: {
        en: 'Here are the same two reads, with one more rule. Watch what the head does before it answers.',
        fr: 'Voici les deux mêmes lectures, avec une règle de plus. Observez ce que fait la tête avant de répondre.',
      },
      says: {
        en: 'With **CRAQ**, a server that has a dirty version sends the tail a **version query**, and returns the version that is committed. Both reads now return x=1. A server with only clean versions answers alone, so most reads spare the tail when writes are rare.',
        fr: 'Avec **CRAQ**, un serveur qui a une version sale envoie à la queue une **requête de version**, puis renvoie la version validée. Les deux lectures donnent maintenant x=1. Un serveur sans version sale répond seul : si les écritures sont rares, la plupart des lectures épargnent la queue.',
      },
      short: {
        en: 'With **CRAQ**, a dirty server asks the tail which version to return.',
        fr: 'Avec **CRAQ**, un serveur qui a une version sale demande à la queue laquelle renvoyer.',
      },
      nodes: ['s1', 's3'],
      holds: [(instant) => resultsOf(instant, 'reader') === '1 1'],
    },
  ],
  limits: {
    en: 'Every write waits for every server in turn, so one slow server delays them all. The chain also relies on its master, and on **fail-stop** failures: a server that is removed while it is still running can return stale values.',
    fr: 'Chaque écriture attend tous les serveurs l’un après l’autre : un seul serveur lent les retarde toutes. La chaîne dépend aussi de son master, et suppose des pannes **fail-stop** : un serveur retiré alors qu’il fonctionne encore peut renvoyer des valeurs périmées.',
  },
}
