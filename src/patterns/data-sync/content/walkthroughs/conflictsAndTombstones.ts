// A story about a shopping list on three devices: concurrent writes, tombstones, and two ways for a deleted item to return.

import type { RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { SyncSettings } from '../../parameters.ts'
import type { SyncTrace } from '../../protocol/trace.ts'
import { SCRIPTED } from '../situations.ts'
import { everyDeviceHas, onlyPhoneHasOranges, recordOn, returnsAfterEveryPurge, valuesOn } from './measurements.ts'

/** Syncs are slow enough to follow. */
const SLOW_NETWORK = { ...SCRIPTED, latency: 200, syncInterval: 400 }

const isDeletedEverywhere = everyDeviceHas('oranges')
const isListedEverywhere = everyDeviceHas('oranges', 2)
const isConflict = everyDeviceHas('oranges', 4, 6)

const phoneLists = (items: string) => (now: RunInstant) =>
  ['oranges', 'melons'].filter((key) => valuesOn(now, 'phone', key).length > 0).join() === items

/** Late enough on day 14 for the connected devices to have dropped their tombstones too. */
const DAY_14_MS = 13_600

/** The oranges are deleted on day 3, and their tombstone is purged at the end of day 13. Day 1 is the first second. */
const phoneReturnsAt = (ms: number) => [
  'ask laptop put oranges=2 at 50ms',
  `cut phone--server from 1s to ${ms}ms`,
  'ask laptop delete key=oranges at 2300ms',
]

export const conflictsAndTombstones: Walkthrough<SyncSettings, SyncTrace> = {
  id: 'deleted-and-back-again',
  title: { en: 'Conflicts and deletions while offline', fr: 'Conflits et suppressions hors ligne' },
  minutes: 5,
  run: {
    variant: 'bidirectional',
    parameters: { ...SLOW_NETWORK, freshCopy: false },
    untilMs: 16_000,
    interventions: [
      'ask laptop put oranges=2 at 50ms',
      'ask phone put oranges=3 at 1s',
      'cut phone--server from 2350ms to 4050ms',
      'ask laptop put oranges=4 at 2400ms',
      'ask phone put oranges=6 at 3200ms',
    ],
  },
  shows: 'picture',
  steps: [
    {
      id: 'local-copies',
      fromMs: 0,
      until: 2250,
      speed: 0.25,
      leadIn: {
        en: 'Each square is a number of oranges on a shopping list. Follow each new value from the device that writes it.',
        fr: 'Chaque carré est un nombre d’oranges sur une liste de courses. Suivez chaque nouvelle valeur depuis l’appareil qui l’écrit.',
      },
      hides: ['sent'],
      says: {
        en: 'Each device has its own copy of a shopping list, and syncs it with the server. The laptop adds 2 oranges. The phone receives that value and changes it to 3, and every copy is updated. Each write also records which earlier writes its author had seen.',
        fr: 'Chaque appareil a sa copie d’une liste de courses, qu’il synchronise avec le serveur. On saisit 2 oranges sur l’ordinateur. Le téléphone reçoit cette valeur, la remplace par 3, et toutes les copies sont mises à jour. Chaque écriture indique aussi quelles écritures son auteur avait déjà vues.',
      },
      short: {
        en: 'Each device edits its own copy, and the server passes the changes on.',
        fr: 'Chaque appareil modifie sa propre copie, et le serveur transmet les modifications aux autres.',
      },
      holds: [everyDeviceHas('oranges', 3)],
      question: {
        premise: {
          en: 'A laptop and a phone each keep a copy of a shopping list, and sync it through a server. Writes are compared by their version vectors. Every copy currently says 3 oranges.',
          fr: 'Un ordinateur et un téléphone ont chacun une copie d’une liste de courses, qu’ils synchronisent par un serveur. Les écritures sont comparées d’après leurs vecteurs de versions. Toutes les copies indiquent pour l’instant 3 oranges.',
        },
        asks: {
          en: 'The phone goes offline. The laptop sets the number of oranges to 4, and a day later the phone sets it to 6. What does the server keep when the phone reconnects?',
          fr: 'Le téléphone passe hors ligne. On saisit 4 oranges sur l’ordinateur, puis 6 sur le téléphone le lendemain. Que conserve le serveur quand le téléphone se reconnecte ?',
        },
        answers: [
          {
            says: { en: '4, which reached it first', fr: '4, qui lui est parvenu en premier' },
            why: {
              en: 'The laptop had not seen the 6. Keeping only 4 would silently lose the phone’s write.',
              fr: 'L’ordinateur n’avait pas vu le 6. Ne garder que 4 ferait perdre l’écriture du téléphone sans prévenir.',
            },
            right: everyDeviceHas('oranges', 4),
          },
          {
            says: { en: '6, which was written last', fr: '6, qui a été écrit en dernier' },
            why: {
              en: 'The phone had not seen the 4. Keeping only 6 would silently lose the laptop’s write.',
              fr: 'Le téléphone n’avait pas vu le 4. Ne garder que 6 ferait perdre l’écriture de l’ordinateur sans prévenir.',
            },
            right: everyDeviceHas('oranges', 6),
          },
          {
            says: { en: '4 and 6, side by side', fr: '4 et 6, côte à côte' },
            why: {
              en: 'Neither device had seen the other’s write, so neither value replaces the other.',
              fr: 'Aucun des deux appareils n’avait vu l’écriture de l’autre : aucune valeur ne remplace donc l’autre.',
            },
            right: isConflict,
          },
        ],
      },
    },
    {
      id: 'concurrent-writes',
      until: 5450,
      speed: 0.34,
      leadIn: {
        en: 'The phone loses its connection. Watch the copies drift apart, then watch the server when the phone is back.',
        fr: 'Le téléphone perd sa connexion. Regardez les copies diverger, puis observez le serveur au retour du téléphone.',
      },
      hides: ['sent'],
      says: {
        en: 'Under each value is its **version vector**: how many writes it includes from the laptop, then from the phone. Each vector is ahead on one counter, so neither device had seen the other’s write. These are **concurrent writes**, and every copy keeps both 4 and 6 until a user chooses.',
        fr: 'Sous chaque valeur, un **vecteur de versions** compte les écritures qu’elle inclut : celles de l’ordinateur, puis celles du téléphone. Chaque vecteur est en avance sur un compteur, car aucun appareil n’avait vu l’écriture de l’autre. Ce sont des **écritures concurrentes** : on garde 4 et 6 jusqu’à ce qu’un utilisateur tranche.',
      },
      short: {
        en: 'The vectors reveal two **concurrent writes**, so both values are kept.',
        fr: 'Les vecteurs révèlent deux **écritures concurrentes** : les deux valeurs sont conservées.',
      },
      holds: [isConflict],
      question: {
        premise: {
          en: 'A laptop and a phone each keep a copy of a shopping list, which includes oranges. They sync with a server by merging their items, each of which has a version vector.',
          fr: 'Un ordinateur et un téléphone ont chacun une copie d’une liste de courses, où figurent des oranges. Ils se synchronisent avec un serveur en fusionnant leurs articles, qui ont chacun un vecteur de versions.',
        },
        asks: {
          en: 'Now the laptop deletes the oranges while the phone is offline. Once the laptop has synced, what does the server store for them?',
          fr: 'Supposons que l’ordinateur supprime les oranges pendant que le téléphone est hors ligne. Une fois l’ordinateur synchronisé, que stocke le serveur pour cet article ?',
        },
        answers: [
          {
            says: {
              en: 'Nothing, since they have been deleted',
              fr: 'Rien, puisqu’il a été supprimé',
            },
            why: {
              en: 'The phone’s old copy would then look like a new item, and would be added back.',
              fr: 'L’ancienne copie du téléphone passerait alors pour un nouvel article, et serait ajoutée de nouveau.',
            },
            right: (now) => recordOn(now, 'server') === 'nothing',
          },
          {
            says: {
              en: 'A record with no value in it',
              fr: 'Un enregistrement sans valeur',
            },
            why: {
              en: 'That record is how the other devices learn of the deletion when they next sync.',
              fr: 'C’est par cet enregistrement que les autres appareils apprennent la suppression à leur prochaine synchronisation.',
            },
            right: (now) => recordOn(now, 'server') === 'tombstone',
          },
          {
            says: {
              en: 'Their value, until the phone agrees',
              fr: 'Sa valeur, jusqu’à l’accord du téléphone',
            },
            why: {
              en: 'The server never waits for a device, which may stay offline for weeks.',
              fr: 'Le serveur n’attend jamais un appareil, qui peut rester hors ligne des semaines.',
            },
            right: (now) => recordOn(now, 'server') === 'value',
          },
        ],
      },
    },
    {
      id: 'tombstone',
      run: { interventions: phoneReturnsAt(4050) },
      fromMs: 2100,
      until: 4750,
      speed: 0.3,
      leadIn: {
        en: 'We start again, with the phone offline. The laptop is about to delete the oranges. Follow what it sends.',
        fr: 'Recommençons, avec le téléphone hors ligne. L’ordinateur va supprimer les oranges. Suivez ce qu’il envoie.',
      },
      hides: ['sent'],
      nodes: ['phone', 'server'],
      says: {
        en: 'On day 3, the laptop replaces the oranges with a **tombstone** (the crossed-out row), a marker that records the deletion and syncs like any other write. The phone reconnects on day 5 and offers its old oranges. The server answers with the tombstone, so the phone deletes them too.',
        fr: 'Le jour 3, l’ordinateur remplace les oranges par un **tombstone** (la ligne barrée), un marqueur de suppression qui se synchronise comme toute autre écriture. Le jour 5, le téléphone se reconnecte et présente ses anciennes oranges. Le serveur répond par le tombstone, et le téléphone les supprime à son tour.',
      },
      short: {
        en: 'The **tombstone** tells the returning phone that the oranges were deleted.',
        fr: 'À son retour, le téléphone apprend par le **tombstone** que les oranges ont été supprimées.',
      },
      holds: [isDeletedEverywhere],
      question: {
        premise: {
          en: 'Three devices sync a shopping list through a server. On day 3, while the phone is offline, the laptop deletes the oranges, which leaves a tombstone. The server merges whatever a device uploads, with no other check. In the picture, the phone returned on day 5.',
          fr: 'Trois appareils synchronisent une liste de courses par un serveur. Le jour 3, pendant que le téléphone est hors ligne, l’ordinateur supprime les oranges, ce qui laisse un tombstone. Le serveur fusionne tout ce qu’un appareil lui envoie, sans autre contrôle. Sur le schéma, le téléphone est revenu le jour 5.',
        },
        needsPicture: true,
        asks: {
          en: 'To save space, tombstones are purged after a **grace period** of 10 days (the ring). Suppose the phone only returns on day 14, and uploads its whole list. Which devices end up with oranges?',
          fr: 'Pour gagner de la place, les tombstones sont purgés après un **délai de grâce** de 10 jours (l’anneau). Si le téléphone ne revient que le jour 14 et envoie toute sa liste, quels appareils auront des oranges ?',
        },
        answers: [
          {
            says: { en: 'All of them', fr: 'Tous' },
            why: {
              en: 'The server has no record of the deletion, so it accepts the oranges as a new item.',
              fr: 'Le serveur n’a plus aucune trace de la suppression : il accepte les oranges comme un nouvel article.',
            },
            right: isListedEverywhere,
          },
          {
            says: { en: 'Only the phone', fr: 'Seulement le téléphone' },
            why: {
              en: 'The phone uploads its oranges, and the server passes them on to the other devices.',
              fr: 'Le téléphone envoie ses oranges au serveur, qui les transmet aux autres appareils.',
            },
            right: onlyPhoneHasOranges,
          },
          {
            says: { en: 'None of them', fr: 'Aucun' },
            why: {
              en: 'Only the tombstone could tell the phone to delete its oranges, and it was purged on day 13.',
              fr: 'Seul le tombstone pouvait signaler la suppression au téléphone, et il a été purgé le jour 13.',
            },
            right: isDeletedEverywhere,
          },
        ],
      },
      advice: {
        en: 'Many students expect the three copies without oranges to outvote the phone. Point out that a copy without the item looks exactly like one that has not received it yet.',
        fr: 'Beaucoup pensent que les trois copies sans oranges l’emporteront sur le téléphone. Faites remarquer que rien ne les distingue de copies qui n’auraient pas encore reçu l’article.',
      },
    },
    {
      id: 'tombstone-purged',
      run: { interventions: phoneReturnsAt(DAY_14_MS) },
      fromMs: 12_600,
      until: 15_100,
      speed: 0.24,
      leadIn: {
        en: 'It is day 13. The ring on the server is what remains of the grace period. Watch it, and then the phone.',
        fr: 'Nous sommes le jour 13. Sur le serveur, l’anneau indique ce qui reste du délai de grâce. Observez-le, puis le téléphone.',
      },
      hides: ['sent'],
      says: {
        en: 'The server purges the tombstone at the end of day 13, and the connected devices drop theirs too. The phone then uploads its old oranges, which pass for a new item and return to every device. This is called **data resurrection**, and such an item is known as a zombie.',
        fr: 'Le serveur purge le tombstone à la fin du jour 13, et les appareils connectés effacent aussi le leur. Le téléphone envoie alors ses anciennes oranges, qui passent pour un nouvel article et réapparaissent partout. On parle de **résurrection de données**, et un tel article est appelé un zombie.',
      },
      short: {
        en: 'The tombstone was purged, so the phone brings the deleted oranges back.',
        fr: 'Le tombstone ayant été purgé, le téléphone fait réapparaître les oranges supprimées.',
      },
      holds: [isListedEverywhere, returnsAfterEveryPurge],
      question: {
        premise: {
          en: 'A laptop and a phone sync a shopping list through a server, and each knows which of its writes it has uploaded. While the phone was offline, the laptop deleted the oranges, and their tombstone was purged. When the phone reconnected, it brought the oranges back.',
          fr: 'Un ordinateur et un téléphone synchronisent une liste de courses par un serveur, et chacun sait lesquelles de ses écritures il a envoyées. Pendant que le téléphone était hors ligne, l’ordinateur a supprimé les oranges, puis leur tombstone a été purgé. En se reconnectant, le téléphone a fait réapparaître les oranges.',
        },
        asks: {
          en: 'A safer server notices that the phone has missed a purged tombstone, and makes it reload the list. While offline, the phone had also added melons. What does its list hold afterwards?',
          fr: 'Un serveur plus prudent remarque que le téléphone a manqué un tombstone purgé, et lui fait recharger la liste. Hors ligne, le téléphone avait aussi ajouté des melons. Que contient ensuite sa liste ?',
        },
        answers: [
          {
            says: {
              en: 'Neither oranges nor melons',
              fr: 'Ni oranges ni melons',
            },
            why: {
              en: 'The melons have never been synced, so nobody can have deleted them. Dropping them would lose a write.',
              fr: 'Les melons n’ont jamais été synchronisés : personne n’a pu les supprimer. Les écarter ferait perdre une écriture.',
            },
            right: phoneLists(''),
          },
          {
            says: {
              en: 'Both oranges and melons',
              fr: 'Des oranges et des melons',
            },
            why: {
              en: 'The oranges had been synced before. If the server no longer has them, they must have been deleted.',
              fr: 'Les oranges avaient déjà été synchronisées. Si le serveur ne les a plus, c’est qu’elles ont été supprimées.',
            },
            right: phoneLists('oranges,melons'),
          },
          {
            says: {
              en: 'Melons, but no oranges',
              fr: 'Des melons, mais pas d’oranges',
            },
            why: {
              en: 'The phone takes the server’s list, and keeps only the writes that it had not yet uploaded.',
              fr: 'Le téléphone reprend la liste du serveur, et ne garde que les écritures qu’il n’avait pas encore envoyées.',
            },
            right: phoneLists('melons'),
          },
        ],
      },
    },
    {
      id: 'fresh-copy',
      run: { parameters: SLOW_NETWORK, interventions: [...phoneReturnsAt(DAY_14_MS), 'ask phone put melons=1 at 6s'] },
      fromMs: 13_550,
      until: 15_100,
      speed: 0.18,
      leadIn: {
        en: 'The phone returns on day 14 again, with oranges and melons. Watch its list when the server replies.',
        fr: 'Le téléphone revient de nouveau le jour 14, avec des oranges et des melons. Observez sa liste quand le serveur répond.',
      },
      hides: ['sent'],
      nodes: ['phone', 'server'],
      says: {
        en: 'The server has purged a tombstone that the phone never received, so it ignores the phone’s old items and sends a fresh copy of the whole list. The phone replaces its list with this copy. The melons, which it added offline, are kept, and the oranges stay deleted.',
        fr: 'Le serveur a purgé un tombstone que le téléphone n’a jamais reçu. Il ignore donc les anciens articles du téléphone, et lui envoie une copie de toute la liste, qui remplace la sienne. Les melons, ajoutés hors ligne, sont conservés, et les oranges restent supprimées.',
      },
      short: {
        en: 'After a long absence, the phone takes a fresh copy, and the oranges stay deleted.',
        fr: 'Après une longue absence, le téléphone recharge toute la liste, et les oranges restent supprimées.',
      },
      question: {
        premise: {
          en: 'A laptop and a phone each keep a copy of a shopping list, and sync it regularly through a server. A deletion is a write like any other. The laptop’s clock is accurate.',
          fr: 'Un ordinateur et un téléphone ont chacun une copie d’une liste de courses, qu’ils synchronisent régulièrement par un serveur. Une suppression est une écriture comme une autre. L’horloge de l’ordinateur est juste.',
        },
        asks: {
          en: 'Some systems just keep the write with the latest timestamp. The phone, whose clock is 5 days fast, adds oranges on day 1. The laptop deletes them on day 3. What happens?',
          fr: 'Certains systèmes gardent simplement l’écriture dont l’horodatage est le plus récent. Le téléphone, dont l’horloge avance de 5 jours, ajoute des oranges le jour 1. L’ordinateur les supprime le jour 3. Que se passe-t-il ?',
        },
        answers: [
          {
            says: { en: 'The oranges are deleted everywhere', fr: 'Les oranges sont supprimées partout' },
            why: {
              en: 'The deletion really did come later, but the server only sees timestamps, and the deletion has the earlier one.',
              fr: 'La suppression a bien eu lieu après, mais le serveur ne voit que les horodatages, et celui de la suppression est le plus ancien.',
            },
            right: isDeletedEverywhere,
          },
          {
            says: { en: 'The oranges remain on every device', fr: 'Les oranges restent sur tous les appareils' },
            why: {
              en: 'The phone’s write is stamped day 6, so it looks newer than the deletion on day 3.',
              fr: 'L’écriture du téléphone est datée du jour 6 : elle paraît donc plus récente que la suppression du jour 3.',
            },
            right: isListedEverywhere,
          },
          {
            says: {
              en: 'The oranges remain only on the phone',
              fr: 'Les oranges ne restent que sur le téléphone',
            },
            why: {
              en: 'Every copy applies the same rule to the same timestamps, so they all reach the same result.',
              fr: 'Toutes les copies appliquent la même règle aux mêmes horodatages, et aboutissent donc au même résultat.',
            },
            right: onlyPhoneHasOranges,
          },
        ],
      },
    },
    {
      id: 'last-write-wins',
      run: {
        parameters: { ...SLOW_NETWORK, versionVectors: false },
        interventions: [
          'skew phone +5s at 0s',
          'ask phone put oranges=2 at 500ms',
          'ask laptop delete key=oranges at 2300ms',
        ],
      },
      fromMs: 2150,
      until: 2980,
      speed: 0.12,
      leadIn: {
        en: 'Each write now shows the day on its author’s clock: D6 is day 6. Follow the laptop’s deletion.',
        fr: 'Chaque écriture porte le jour qu’indiquait l’horloge de son auteur : J6 est le jour 6. Suivez la suppression de l’ordinateur.',
      },
      hides: ['sent'],
      nodes: ['laptop', 'server'],
      says: {
        en: 'Keeping the latest timestamp is called **last write wins**. Because of **clock skew**, the phone’s write is stamped day 6, while the deletion is stamped day 3. The server discards the deletion and sends the oranges back to the laptop.',
        fr: 'Garder l’horodatage le plus récent, c’est la règle **last write wins** (la dernière écriture l’emporte). À cause du **décalage d’horloge**, l’écriture du téléphone est datée du jour 6, et la suppression du jour 3. Le serveur écarte donc la suppression et renvoie les oranges à l’ordinateur.',
      },
      short: {
        en: 'With **last write wins**, a fast clock can undo a later deletion.',
        fr: 'Avec **last write wins**, une horloge en avance peut annuler une suppression pourtant postérieure.',
      },
    },
  ],
  limits: {
    en: 'Version vectors detect conflicts, but a user or the application must still resolve them. Tombstones make deletions reliable, but they take up space and slow down reads. If a tombstone is purged before a device receives it, that device must download the whole list again.',
    fr: 'Les vecteurs de versions détectent les conflits, mais c’est à l’utilisateur ou à l’application de les résoudre. Les tombstones fiabilisent les suppressions, mais ils prennent de la place et ralentissent les lectures. Si un tombstone est purgé avant qu’un appareil l’ait reçu, cet appareil doit recharger toute la liste.',
  },
}
