// A deletion leaves a note. What if somebody comes back when that is thrown away?
import type { Instant, Walkthrough } from '../../walkthrough.ts'
import { AHEAD, BOTH_CHANGE, BY_HAND, backAfter } from '../situations.ts'
import { type Entries, type Vector, valuesOf } from '../versions.ts'

type Now = Omit<Instant, 'twin'>

const DEVICES = ['laptop', 'tablet', 'phone']

const versionsOn = ({ nodes }: Now, node: string) =>
  ((nodes[node]?.context.entries ?? {}) as unknown as Entries).oranges ?? []
const valuesOn = (now: Now, node: string) => valuesOf(versionsOn(now, node))

const allHave = (now: Now, count: number) => DEVICES.every((node) => valuesOn(now, node).length === count)
const isGone = (now: Now) => allHave(now, 0)
const isBack = (now: Now) => allHave(now, 1)
const isConflict = (now: Now) => allHave(now, 2)

/** "laptop 2, phone 1" */
const written = (knew: Vector | undefined, laptop: string, phone: string) =>
  `${laptop} ${knew?.laptop}, ${phone} ${knew?.phone}`

const WITHOUT = { ...BY_HAND, freshCopy: false }

export const deletedAndBack: Walkthrough = {
  id: 'deleted-and-back-again',
  title: { en: 'Deleted, and back again', fr: 'Supprimées, et revenues' },
  minutes: 5,
  run: { variant: 'bidirectional', parameters: WITHOUT, untilMs: 14_000, interventions: BOTH_CHANGE },
  steps: [
    {
      fromMs: 0,
      until: 2400,
      says: {
        en: 'Each device syncs its shopping list twice a day. The phone writes 3 oranges, and soon all have 3.',
        fr: 'Chaque appareil synchronise sa liste deux fois par jour. Le téléphone note 3 oranges, les autres suivent.',
      },
      short: { en: 'Each has its own list, and compares.', fr: 'Chacun a sa liste, et compare.' },
      nodes: ['phone'],
      shows: 'picture',
      holds: [isBack],
      question: {
        asks: {
          en: 'The phone is offline. The laptop writes 4, then the phone writes 6. What counts when the phone is back?',
          fr: 'Le téléphone est hors ligne. L’ordinateur écrit 4, puis le téléphone écrit 6. Qu’est-ce qui compte à son retour ?',
        },
        answers: [
          {
            says: { en: '4: it was on the server first', fr: '4 : c’était le premier sur le serveur' },
            short: { en: '4', fr: '4' },
            why: { en: 'Then the phone’s change would be lost.', fr: 'Le changement du téléphone serait perdu.' },
            right: (now) => isBack(now) && valuesOn(now, 'server')[0] === 4,
          },
          {
            says: { en: '6: it was written last', fr: '6 : c’était le dernier écrit' },
            short: { en: '6', fr: '6' },
            why: {
              en: 'Later, yes, but whoever wrote it did not know of the 4.',
              fr: 'Plus tard, oui, mais sans connaître le 4.',
            },
            right: (now) => isBack(now) && valuesOn(now, 'server')[0] === 6,
          },
          {
            says: { en: 'Both: somebody must decide', fr: 'Les deux : quelqu’un doit trancher' },
            short: { en: 'both', fr: 'les deux' },
            why: { en: 'Neither knew of the other.', fr: 'Aucun ne connaissait l’autre.' },
            right: isConflict,
          },
        ],
      },
    },
    {
      until: (now) => now.t > 6_000_000 && isConflict(now),
      says: {
        en: 'Each version says which changes its writer knew: “{one}” and “{other}”. Neither knew all of the other, so both stay until somebody decides.',
        fr: 'Chaque version dit quels changements son auteur connaissait : « {un} » et « {autre} ». Aucun ne connaissait tout de l’autre : les deux restent, et quelqu’un tranchera.',
      },
      short: { en: 'Neither knew the other: both stay.', fr: 'Aucun ne connaissait l’autre : les deux restent.' },
      numbers: (now) => {
        const [one, other] = versionsOn(now, 'server').map(({ knew }) => knew)
        return {
          one: written(one, 'laptop', 'phone'),
          other: written(other, 'laptop', 'phone'),
          un: written(one, 'ordinateur', 'téléphone'),
          autre: written(other, 'ordinateur', 'téléphone'),
        }
      },
      nodes: ['laptop', 'phone'],
      shows: 'picture',
      question: {
        asks: {
          en: 'Another time, the laptop deletes the oranges. It keeps a note that they are deleted. What for?',
          fr: 'Une autre fois, l’ordinateur supprime les oranges. Il garde une note qui dit qu’elles sont supprimées. Pourquoi ?',
        },
        answers: [
          {
            says: { en: 'To undo it', fr: 'Pour pouvoir annuler' },
            short: { en: 'to undo', fr: 'pour annuler' },
            why: { en: 'The note does not say how many there were.', fr: 'La note ne dit pas combien il y en avait.' },
            right: false,
          },
          {
            says: { en: 'Else the phone’s would look new', fr: 'Sinon, celles du téléphone sembleraient nouvelles' },
            short: { en: 'others have them', fr: 'd’autres les ont' },
            why: {
              en: 'Who has nothing cannot say that it was deleted.',
              fr: 'Qui n’a rien ne peut pas dire que c’est supprimé.',
            },
            right: true,
          },
        ],
      },
    },
    {
      run: { interventions: backAfter(9) },
      fromMs: 0,
      until: (now) => now.t > 10_100_000 && isGone(now),
      says: {
        en: 'The phone was offline when the oranges were deleted. It is back after 9 days, is given the note, and deletes them as well.',
        fr: 'Le téléphone était hors ligne quand les oranges ont été supprimées. Il revient après 9 jours, reçoit la note, et les supprime aussi.',
      },
      short: { en: 'Back after 9 days: the note tells the phone.', fr: 'De retour après 9 jours : la note l’informe.' },
      nodes: ['phone'],
      shows: 'picture',
      question: {
        asks: {
          en: 'Notes are kept for 10 days. What if the phone is back after 11?',
          fr: 'Les notes sont gardées 10 jours. Et si le téléphone revient après 11 ?',
        },
        answers: [
          {
            says: { en: 'All have oranges again', fr: 'Tous ont de nouveau des oranges' },
            short: { en: 'all have them', fr: 'tous en ont' },
            why: {
              en: 'To the others, the phone’s are new.',
              fr: 'Pour les autres, celles du téléphone sont nouvelles.',
            },
            right: isBack,
          },
          {
            says: { en: 'Only the phone has them', fr: 'Seul le téléphone en a' },
            short: { en: 'only the phone', fr: 'seul le téléphone' },
            why: { en: 'It sends the others all that it has.', fr: 'Il envoie aux autres tout ce qu’il a.' },
            right: (now) => valuesOn(now, 'phone').length === 1 && valuesOn(now, 'laptop').length === 0,
          },
          {
            says: { en: 'Nobody: deleted is deleted', fr: 'Personne : supprimé, c’est supprimé' },
            short: { en: 'nobody', fr: 'personne' },
            why: { en: 'Only the note knew, and it is gone.', fr: 'Seule la note le savait. Elle est jetée.' },
            right: isGone,
          },
        ],
      },
      advice: {
        en: 'Most expect that three who have deleted something outvote one who has not. But nobody votes: they compare, and one side has nothing to compare with.',
        fr: 'La plupart pensent que trois qui ont supprimé l’emportent sur un. Mais personne ne vote : on compare, et un côté n’a rien à comparer.',
      },
    },
    {
      run: { interventions: backAfter(11) },
      fromMs: 9000,
      until: (now) => now.t > 12_200_000 && isBack(now),
      says: {
        en: 'The notes are gone, and the phone still has its oranges. “Deleted and forgotten” looks just like “never heard of”, so all take them as new.',
        fr: 'Les notes ont disparu, et le téléphone a toujours ses oranges. « Supprimé et oublié » ressemble à « jamais connu » : tous les prennent pour nouvelles.',
      },
      short: { en: 'Nobody remembers: the oranges are back.', fr: 'Personne ne se souvient : elles reviennent.' },
      nodes: ['phone'],
      shows: 'picture',
      question: {
        asks: {
          en: 'What would have kept them away?',
          fr: 'Qu’est-ce qui les aurait empêchées de revenir ?',
        },
        answers: [
          {
            says: { en: 'To compare more often', fr: 'Comparer plus souvent' },
            short: { en: 'compare more often', fr: 'comparer plus souvent' },
            why: { en: 'The phone was offline all the time.', fr: 'Le téléphone était hors ligne tout ce temps.' },
            right: false,
          },
          {
            says: { en: 'A fresh copy for the phone', fr: 'Une copie neuve pour le téléphone' },
            short: { en: 'a fresh copy', fr: 'une copie neuve' },
            why: {
              en: 'Who was away for too long does not compare.',
              fr: 'Qui s’est absenté trop longtemps ne compare pas.',
            },
            right: isGone,
          },
        ],
      },
    },
    {
      run: { parameters: BY_HAND, interventions: backAfter(11) },
      fromMs: 11_000,
      until: (now) => now.t > 12_200_000 && isGone(now),
      says: {
        en: 'The server sees that the phone was away for longer than notes are kept. The phone takes the server’s list, and keeps only what it has changed itself: no oranges.',
        fr: 'Le serveur voit que le téléphone s’est absenté plus longtemps que les notes ne sont gardées. Le téléphone prend sa liste, et ne garde que ses propres changements : plus d’oranges.',
      },
      short: { en: 'Away too long: take a fresh copy.', fr: 'Absent trop longtemps : une copie neuve.' },
      nodes: ['phone'],
      shows: 'picture',
      question: {
        asks: {
          en: 'Some stores only compare clocks. The phone’s clock is 5 days ahead. It adds oranges, and 2 days later the laptop deletes them. Who wins?',
          fr: 'Certaines bases ne comparent que les horloges. Celle du téléphone a 5 jours d’avance. Il ajoute des oranges, et 2 jours après l’ordinateur les supprime. Qui gagne ?',
        },
        answers: [
          {
            says: { en: 'The deletion', fr: 'La suppression' },
            short: { en: 'the deletion', fr: 'la suppression' },
            why: {
              en: 'It was later, but its clock says otherwise.',
              fr: 'Elle a suivi, mais son horloge dit le contraire.',
            },
            right: isGone,
          },
          {
            says: { en: 'The oranges', fr: 'Les oranges' },
            short: { en: 'the oranges', fr: 'les oranges' },
            why: {
              en: 'By the clocks, they are 3 days newer.',
              fr: 'D’après les horloges, elles ont 3 jours de moins.',
            },
            right: isBack,
          },
        ],
      },
    },
    {
      run: { parameters: { ...BY_HAND, versionVectors: false }, interventions: AHEAD },
      fromMs: 0,
      until: (now) => now.t > 3_700_000 && isBack(now),
      says: {
        en: 'The laptop has deleted the oranges, and was told that it is done. But they carry a later time, so the server gives them back.',
        fr: 'L’ordinateur a supprimé les oranges, et tout semblait fait. Mais elles portent une heure plus tardive : le serveur les lui rend.',
      },
      short: { en: 'A clock that is ahead undoes the deletion.', fr: 'Une horloge en avance annule la suppression.' },
      nodes: ['laptop'],
      shows: 'picture',
    },
  ],
  limits: {
    en: 'A conflict still needs somebody who decides. And notes are not free: who reads the list reads them, too.',
    fr: 'Un conflit demande toujours que quelqu’un tranche. Et les notes ont un prix : qui lit la liste les lit aussi.',
  },
}
