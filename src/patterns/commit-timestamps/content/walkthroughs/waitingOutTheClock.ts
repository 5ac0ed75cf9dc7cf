// The same two writes with wall clocks, with TrueTime, and with hybrid logical clocks.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { TimestampSettings } from '../../parameters.ts'
import { hasRead, hasTimestamps, hasWaited, isViolated } from '../conditions.ts'
import { QUIET, twoWrites } from '../situations.ts'

const WALL_CLOCKS = { variant: 'wallClock', interventions: [twoWrites(), 'ask reader read timestamp=1200 at 1300ms'] }
const ONLY_ANN = ['ben', 'reader']

export const waitingOutTheClock: Walkthrough<TimestampSettings> = {
  id: 'waiting-out-the-clock',
  title: { en: 'How does Spanner order transactions?', fr: 'Comment Spanner ordonne-t-il les transactions ?' },
  minutes: 4,
  shows: 'picture',
  run: { variant: 'trueTime', parameters: QUIET, untilMs: 2500, interventions: [twoWrites()] },
  steps: [
    {
      id: 'wrong-order',
      run: WALL_CLOCKS,
      fromMs: 930,
      until: 1160,
      speed: 0.04,
      hides: ONLY_ANN,
      leadIn: {
        en: '@ann removes her boss from her friends, then posts a complaint. Watch where each write lands on the time axis.',
        fr: '@ann retire son chef de ses amis, puis publie une critique. Regardez où chaque écriture se place sur l’axe du temps.',
      },
      says: {
        en: 'Each shard gives its write a **commit timestamp** from its own clock. The clock of @a is 250 ms ahead, so the removal (write 1) gets 1250. The complaint (write 2) was sent after the removal had been acknowledged, yet it gets only 1100.',
        fr: 'Chaque shard donne à son écriture une **estampille de validation**, lue sur sa propre horloge. Celle de @a avance de 250 ms : le retrait (écriture 1) reçoit donc 1250. La critique (écriture 2), pourtant envoyée après l’acquittement du retrait, ne reçoit que 1100.',
      },
      short: {
        en: 'One clock is ahead, so the second write gets the smaller **commit timestamp**.',
        fr: 'Une horloge avance : la seconde écriture reçoit la plus petite **estampille de validation**.',
      },
      parts: ['order'],
      holds: [hasTimestamps(1250, 1100)],
    },
    {
      id: 'snapshot',
      run: WALL_CLOCKS,
      fromMs: 1280,
      until: 1420,
      speed: 0.04,
      hides: ['ben'],
      leadIn: {
        en: 'Her boss now reads both shards as they were at 1200. Watch which writes fall before the dashed line.',
        fr: 'Son chef lit maintenant les deux shards tels qu’ils étaient à 1200. Regardez quelles écritures précèdent la ligne en pointillé.',
      },
      says: {
        en: 'A **snapshot read** sees the writes up to its timestamp. This one has the complaint without the removal, so the boss can read it. We need **external consistency**: a write that begins after another has finished must get a larger timestamp.',
        fr: 'Une **lecture de snapshot** voit les écritures jusqu’à son estampille. Celle-ci contient la critique sans le retrait : le chef peut donc la lire. Il nous faut la **cohérence externe** : une écriture qui commence après la fin d’une autre doit recevoir une estampille plus grande.',
      },
      short: {
        en: 'A **snapshot read** sees the second write without the first.',
        fr: 'Une **lecture de snapshot** voit la seconde écriture sans la première.',
      },
      nodes: ['reader'],
      holds: [hasRead(null, 1100), isViolated('external-consistency')],
    },
    {
      id: 'interval',
      fromMs: 900,
      until: 1010,
      speed: 0.03,
      hides: ONLY_ANN,
      leadIn: {
        en: 'We start again with the same clocks, but each now has a bar around it. Watch where write 1 lands.',
        fr: 'Reprenons avec les mêmes horloges, chacune entourée cette fois d’une barre. Regardez où se place l’écriture 1.',
      },
      says: {
        en: 'With **TrueTime**, a clock returns an interval: its reading, plus or minus 300 ms here. True time is somewhere inside, but the shard does not know where. @a picks the latest value, 1550, so the timestamp cannot be in the past.',
        fr: 'Avec **TrueTime**, une horloge renvoie un intervalle : ici, sa valeur à 300 ms près. L’heure exacte s’y trouve, mais le shard ne sait pas où. @a choisit la borne supérieure, 1550 : l’estampille ne peut donc pas être dans le passé.',
      },
      short: {
        en: '**TrueTime** returns an interval, and the write takes its latest value.',
        fr: '**TrueTime** renvoie un intervalle, dont l’écriture prend la borne supérieure.',
      },
      holds: [hasTimestamps(1550)],
      question: {
        asks: {
          en: '@a will acknowledge the write as soon as it is sure that 1550 is in the past. When is that?',
          fr: '@a acquittera l’écriture dès qu’il sera sûr que 1550 est dans le passé. À quel moment ?',
        },
        answers: [
          {
            says: { en: 'When its clock passes 1550', fr: 'Quand son horloge dépasse 1550' },
            why: {
              en: 'The clock may be ahead, as it is here. True time would then be only 1300.',
              fr: 'L’horloge peut avancer, comme c’est le cas ici. L’heure exacte ne serait alors que 1300.',
            },
            right: false,
          },
          {
            says: { en: 'When true time passes 1550', fr: 'Quand l’heure exacte dépasse 1550' },
            why: {
              en: 'That would be enough, but only we can see true time. The shard has nothing but its interval.',
              fr: 'Cela suffirait, mais nous sommes seuls à voir l’heure exacte. Le shard ne connaît que son intervalle.',
            },
            right: false,
          },
          {
            says: { en: 'When its whole interval is past 1550', fr: 'Quand tout son intervalle a dépassé 1550' },
            why: {
              en: 'True time is inside the interval, so it has then passed 1550 too.',
              fr: 'L’heure exacte est dans l’intervalle : elle a donc, elle aussi, dépassé 1550.',
            },
            right: true,
          },
        ],
      },
    },
    {
      id: 'commit-wait',
      until: 1640,
      speed: 0.11,
      hides: ONLY_ANN,
      leadIn: {
        en: 'Watch the padlock, and the left end of the bar.',
        fr: 'Observez le cadenas, et l’extrémité gauche de la barre.',
      },
      says: {
        en: 'The write stays locked and invisible until the whole bar has passed it, which takes 601 ms. This is **commit wait**. By the time anyone learns of the write, its timestamp is in the past.',
        fr: 'L’écriture reste verrouillée et invisible jusqu’à ce que toute la barre l’ait dépassée, ce qui prend 601 ms. C’est le **commit wait**. Quand un client apprend l’existence de l’écriture, son estampille est déjà dans le passé.',
      },
      short: {
        en: '**Commit wait** hides the write until its timestamp is certainly in the past.',
        fr: 'Le **commit wait** cache l’écriture jusqu’à ce que son estampille soit à coup sûr passée.',
      },
      nodes: ['a'],
      holds: [hasWaited(601)],
    },
    {
      id: 'right-order',
      until: 2360,
      speed: 0.12,
      hides: ONLY_ANN,
      leadIn: {
        en: '@ann now sends write 2. Compare the two timestamps.',
        fr: '@ann envoie maintenant l’écriture 2. Comparez les deux estampilles.',
      },
      says: {
        en: 'Write 2 gets 2001. It had to come after 1550: that timestamp was already in the past, and a new one never is. The shards have ordered their writes without exchanging a single message.',
        fr: 'L’écriture 2 reçoit 2001. Elle ne pouvait venir qu’après 1550 : cette estampille était déjà passée, et une nouvelle estampille ne l’est jamais. Les shards ont ordonné leurs écritures sans échanger un seul message.',
      },
      short: {
        en: 'The timestamps now follow the real order.',
        fr: 'Les estampilles suivent maintenant l’ordre réel.',
      },
      parts: ['order'],
      holds: [hasTimestamps(1550, 2001)],
    },
    {
      id: 'hybrid',
      run: { variant: 'hybrid' },
      fromMs: 930,
      until: 1160,
      speed: 0.04,
      hides: ONLY_ANN,
      leadIn: {
        en: 'Can we avoid the wait? Here, each message carries a timestamp. Compare write 2 with the clock of @b.',
        fr: 'Peut-on éviter l’attente ? Ici, chaque message porte une estampille. Comparez l’écriture 2 à l’horloge de @b.',
      },
      says: {
        en: 'A **hybrid logical clock** keeps the highest time that it has heard of, and a counter. @ann passes 1250 on to @b, whose own clock shows only 1100. The shard keeps 1250 and raises the counter, so the order is right without any wait.',
        fr: 'Une **horloge logique hybride** retient la plus grande heure dont elle a eu connaissance, avec un compteur. @ann transmet 1250 à @b, dont l’horloge n’indique que 1100. Le shard garde 1250 et augmente le compteur : l’ordre est respecté sans aucune attente.',
      },
      short: {
        en: 'A **hybrid logical clock** stays above every timestamp that it receives.',
        fr: 'Une **horloge logique hybride** reste au-dessus de toutes les estampilles qu’elle reçoit.',
      },
      holds: [hasTimestamps('(1250, 0)', '(1250, 3)'), hasWaited(0)],
      question: {
        premise: {
          en: 'Two shards use hybrid logical clocks, whose values travel in the messages between shards and clients. The clock of @a is fast, and stamps Ann’s write 1 with 1250. She then sends write 2 to @b, whose clock shows 1100, and it gets a larger timestamp.',
          fr: 'Deux shards utilisent des horloges logiques hybrides, dont les valeurs voyagent dans les messages entre shards et clients. L’horloge de @a avance, et donne l’estampille 1250 à l’écriture 1 d’@ann. Celle-ci envoie ensuite l’écriture 2 à @b, dont l’horloge indique 1100, et obtient une estampille plus grande.',
        },
        asks: {
          en: 'Suppose that @ann phones @ben after write 1, and that he sends write 2 instead. Which write gets the larger timestamp?',
          fr: 'Cette fois, @ann téléphone à @ben après l’écriture 1, et c’est lui qui envoie l’écriture 2. Laquelle reçoit la plus grande estampille ?',
        },
        answers: [
          {
            says: { en: 'Write 1', fr: 'L’écriture 1' },
            why: {
              en: 'Neither @ben nor @b has heard of 1250, so the shard uses its own clock.',
              fr: 'Ni @ben ni @b n’ont eu connaissance de 1250 : le shard utilise donc sa propre horloge.',
            },
            right: isViolated('external-consistency'),
          },
          {
            says: { en: 'Write 2', fr: 'L’écriture 2' },
            why: {
              en: 'It does come later, but a hybrid clock learns that only from messages that carry a timestamp.',
              fr: 'Elle vient bien après, mais une horloge hybride ne l’apprend que par des messages qui portent une estampille.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'phone-call',
      run: { variant: 'hybrid', interventions: [twoWrites('ben')] },
      fromMs: 990,
      until: 1210,
      speed: 0.04,
      hides: ['reader'],
      leadIn: { en: 'Follow the phone call, and then write 2.', fr: 'Suivez le coup de téléphone, puis l’écriture 2.' },
      says: {
        en: 'The phone call carries no timestamp, so @b uses its own clock, and the lines cross again. Hybrid clocks order the writes that the database’s own messages link. Commit wait also orders those that are linked in ways that it cannot see.',
        fr: 'Le coup de téléphone ne porte aucune estampille : @b utilise sa propre horloge, et les lignes se croisent de nouveau. Les horloges hybrides ordonnent les écritures que relient les messages de la base. Le commit wait ordonne aussi celles dont le lien lui échappe.',
      },
      short: {
        en: 'A phone call carries no timestamp, so hybrid clocks get the order wrong.',
        fr: 'Un coup de téléphone ne porte aucune estampille : les horloges hybrides se trompent d’ordre.',
      },
      parts: ['order'],
      holds: [hasTimestamps('(1250, 0)', '(1150, 0)')],
    },
  ],
  limits: {
    en: 'Commit wait holds each write for the whole width of the interval, so it needs accurate clocks. Google uses GPS receivers and atomic clocks to keep the error to a few milliseconds. If a clock is further off than its interval admits, the order can be wrong, and no node notices.',
    fr: 'Le commit wait retient chaque écriture pendant toute la largeur de l’intervalle : il exige donc des horloges précises. Google limite leur erreur à quelques millisecondes grâce à des récepteurs GPS et à des horloges atomiques. Si une horloge se trompe plus que son intervalle ne l’admet, l’ordre peut être faux sans qu’aucun nœud s’en aperçoive.',
  },
}
