// Figure 8 of the Raft paper: an entry from an earlier term can be overwritten even though a majority has it.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ConsensusSettings } from '../../parameters.ts'
import { FIGURE_8, FIGURE_8_E } from '../scripts.ts'
import { committedEntries, copiesOf, hasNoLeader, isLeader, latestVotes } from './measurements.ts'

/** Uses one client, and letters as values, so that they cannot be mistaken for indexes or terms. */
const withLetters = (script: readonly string[]) =>
  script.map((line) => line.replace(/client2? put x=(\d)/, (_, value) => `client put x=${'ABCD'[value - 1]}`))

const ENTRY_B = '2 x=B'
const ENTRY_C = '3 x=C'
const commitsInTerm4 = { interventions: withLetters(FIGURE_8_E) }

export const figure8: Walkthrough<ConsensusSettings> = {
  id: 'is-it-saved',
  title: { en: 'When is a Raft entry committed?', fr: 'Quand une entrée Raft est-elle validée ?' },
  minutes: 6,
  run: {
    ...FIGURE_8,
    parameters: { ...FIGURE_8.parameters, clients: 1, preVote: false, checkQuorum: false },
    interventions: withLetters(FIGURE_8.interventions),
  },
  steps: [
    {
      id: 'committed-entry',
      fromMs: 280,
      until: 380,
      leadIn: {
        en: 'A client writes x=A. Count the copies of the entry in the logs.',
        fr: 'Un client écrit x=A. Comptez les copies de l’entrée dans les journaux.',
      },
      says: {
        en: '@s2 is the leader of **term** 1. It has copied the entry x=A to a majority of the servers, or **quorum**, so the entry is **committed**. But is a majority always enough? Let’s replay a famous example, Figure 8 of the Raft paper.',
        fr: '@s2 est le leader du **mandat** 1. Il a copié l’entrée x=A sur une majorité de serveurs, le **quorum** : elle est donc **validée**. Mais une majorité suffit-elle toujours ? Rejouons un exemple célèbre, la figure 8 de l’article sur Raft.',
      },
      short: {
        en: 'A majority has x=A, so it is **committed**. Is a majority always enough?',
        fr: 'Une majorité possède x=A : l’entrée est **validée**. Une majorité suffit-elle toujours ?',
      },
      nodes: ['s2'],
      parts: ['log', 'summary'],
      shows: 'picture',
      holds: [(now) => now.metrics.ok === 1],
    },
    {
      id: 'partial-replication',
      fromMs: 490,
      until: 950,
      leadIn: {
        en: 'The leader changes, and the network splits. Watch how far the next write, x=B, gets.',
        fr: 'Le leader change, puis le réseau se coupe en deux. Regardez jusqu’où va l’écriture suivante, x=B.',
      },
      says: {
        en: '@s1 becomes the leader of term 2 and appends x=B at index 2. Because of a **network partition**, the entry only reaches @s2. With {copies} copies out of 5, x=B is not committed, so the client keeps waiting.',
        fr: '@s1 devient le leader du mandat 2 et ajoute x=B à l’index 2. À cause d’une **partition réseau**, l’entrée ne parvient qu’à @s2. Avec {copies} copies sur 5, x=B n’est pas validée, et le client continue d’attendre.',
      },
      short: {
        en: 'In term 2, @s1 appends x=B, but the entry only reaches @s2.',
        fr: 'Au mandat 2, @s1 ajoute x=B, mais l’entrée ne parvient qu’à @s2.',
      },
      numbers: (now) => ({ copies: copiesOf(now, 2, ENTRY_B) }),
      nodes: ['s1', 's2'],
      parts: ['summary', 'requests'],
      shows: 'picture',
      holds: [(now) => copiesOf(now, 2, ENTRY_B) === 2],
    },
    {
      id: 'conflicting-entry',
      until: 1550,
      leadIn: {
        en: '@s1 is about to crash. Watch who replaces it, and keep an eye on index 2.',
        fr: '@s1 va tomber en panne. Regardez qui le remplace, et surveillez l’index 2.',
      },
      says: {
        en: '@s1 crashes. @s3 and @s4 have never seen x=B, so they elect @s5 for term 3. @s5 appends x=C, also at index 2, but a new partition stops it from sending the entry. Two different entries now compete for index 2.',
        fr: '@s1 tombe en panne. @s3 et @s4, qui n’ont jamais reçu x=B, élisent @s5 pour le mandat 3. @s5 ajoute x=C, également à l’index 2, mais une nouvelle partition l’empêche de la diffuser. Deux entrées différentes se disputent maintenant l’index 2.',
      },
      short: {
        en: 'In term 3, @s5 puts a different entry, x=C, at the same index.',
        fr: 'Au mandat 3, @s5 place une autre entrée, x=C, au même index.',
      },
      parts: ['s1-entry-2', 's2-entry-2', 's5-entry-2'],
      shows: 'picture',
      holds: [isLeader('s5'), (now) => copiesOf(now, 2, ENTRY_C) === 1],
    },
    {
      id: 'majority-without-commit',
      until: 2050,
      leadIn: {
        en: 'Now @s5 crashes and @s1 returns. Count the copies of x=B, and watch the commit line.',
        fr: '@s5 tombe en panne à son tour, et @s1 revient. Comptez les copies de x=B, et surveillez le trait de validation.',
      },
      says: {
        en: '@s5 crashes. @s1 restarts, wins term 4, and copies its old entry x=B to @s3. The entry keeps its original term, 2. It is now on {copies} of the 5 servers, yet @s1 does not treat it as committed.',
        fr: '@s5 tombe en panne. @s1 redémarre, remporte le mandat 4 et copie son ancienne entrée x=B sur @s3. L’entrée conserve son mandat d’origine, le 2. Elle figure maintenant sur {copies} serveurs sur 5, et pourtant @s1 ne la considère pas comme validée.',
      },
      short: {
        en: 'In term 4, x=B reaches a majority, yet @s1 does not commit it.',
        fr: 'Au mandat 4, x=B atteint une majorité, et pourtant @s1 ne la valide pas.',
      },
      numbers: (now) => ({ copies: copiesOf(now, 2, ENTRY_B) }),
      parts: ['s1-entry-2', 's2-entry-2', 's3-entry-2', 's5-entry-2', 'summary'],
      shows: 'picture',
      holds: [(now) => copiesOf(now, 2, ENTRY_B) === 3 && committedEntries(now) === 1],
      advice: {
        en: 'Most people think that the majority protects x=B. Ask them to read out the term of the last entry in each log, including the log of @s5.',
        fr: 'La plupart pensent que la majorité protège x=B. Faites-leur lire le mandat de la dernière entrée de chaque journal, y compris celui de @s5.',
      },
      question: {
        premise: {
          en: 'Five servers run Raft, and s1 is the leader of term 4. At index 2, s1, s2 and s3 hold x=B, from term 2, which is not committed. s5, which is down, holds x=C there, from term 3. s4 has nothing at index 2, and no log goes further.',
          fr: 'Cinq serveurs exécutent Raft, et s1 est le leader du mandat 4. À l’index 2, s1, s2 et s3 ont x=B, du mandat 2, qui n’est pas validée. s5, en panne, y a x=C, du mandat 3. s4 n’a rien à l’index 2, et aucun journal ne va plus loin.',
        },
        asks: {
          en: 'A voter refuses a candidate whose log is less up to date than its own. If @s1 crashes and @s5 restarts, can @s5 be elected?',
          fr: 'Un votant refuse tout candidat dont le journal est moins à jour que le sien. Si @s1 tombe en panne et que @s5 redémarre, @s5 peut-il être élu ?',
        },
        answers: [
          {
            says: { en: 'No, because it lacks x=B', fr: 'Non, car il lui manque x=B' },
            why: {
              en: 'Voters do not check for x=B. They only compare last entries, and x=C has a later term than x=B.',
              fr: 'Les votants ne cherchent pas x=B. Ils comparent seulement les dernières entrées, et x=C date d’un mandat plus récent que x=B.',
            },
            right: hasNoLeader,
          },
          {
            says: { en: 'No, because it missed term 4', fr: 'Non, car il a manqué le mandat 4' },
            why: {
              en: 'Term 4 has left no entry in any voter’s log, and @s5 can simply start term 5.',
              fr: 'Le mandat 4 n’a laissé aucune entrée chez les votants, et il suffit à @s5 d’ouvrir le mandat 5.',
            },
            right: false,
          },
          {
            says: { en: 'Yes, because it has x=C', fr: 'Oui, car il possède x=C' },
            why: {
              en: 'Voters compare the terms of the last entries. x=C is from term 3, and x=B only from term 2.',
              fr: 'Les votants comparent le mandat des dernières entrées. x=C date du mandat 3, et x=B seulement du mandat 2.',
            },
            right: isLeader('s5'),
          },
        ],
      },
    },
    {
      id: 'later-term-wins',
      fromMs: 2380,
      until: isLeader('s5'),
      leadIn: {
        en: '@s5 is about to return and run for leader. Watch the replies that it gets.',
        fr: '@s5 va revenir et se porter candidat. Observez les réponses qu’il reçoit.',
      },
      says: {
        en: '@s1 crashes, and @s5 restarts and runs for term 5. The last entry of @s5 is from term 3, while the other logs end in term 2 or term 1. Its log therefore counts as the most up to date, and @s5 wins with {votes} of the 5 votes.',
        fr: '@s1 tombe en panne. @s5 redémarre et se présente pour le mandat 5. Son journal se termine par une entrée du mandat 3, alors que les autres s’arrêtent au mandat 2 ou au mandat 1. C’est donc le journal le plus à jour, et @s5 l’emporte avec {votes} voix sur 5.',
      },
      short: {
        en: 'The last entry of @s5 has the latest term, so @s5 wins the election.',
        fr: 'La dernière entrée de @s5 porte le mandat le plus récent : @s5 remporte l’élection.',
      },
      numbers: (now) => ({ votes: latestVotes(now) }),
      nodes: ['s5'],
      parts: ['s5-entry-2'],
      shows: 'picture',
    },
    {
      id: 'entry-overwritten',
      until: 2800,
      leadIn: {
        en: 'The new leader contacts its followers. Watch index 2 in their logs.',
        fr: 'Le nouveau leader contacte ses followers. Surveillez l’index 2 de leurs journaux.',
      },
      says: {
        en: 'Followers always adopt the leader’s log, so x=C overwrites x=B on @s2 and @s3. An entry that was on a majority has been erased. @s1 was right not to commit it: the client never got an OK for x=B, so no confirmed write is lost.',
        fr: 'Les followers adoptent toujours le journal du leader : x=C écrase donc x=B sur @s2 et @s3. Une entrée présente sur une majorité vient d’être effacée. @s1 a eu raison de ne pas la valider : le client n’a jamais reçu de OK pour x=B, donc aucune écriture confirmée n’est perdue.',
      },
      short: {
        en: 'x=C overwrites x=B, even though a majority had stored x=B.',
        fr: 'x=C écrase x=B, alors qu’une majorité avait enregistré x=B.',
      },
      parts: ['s2-entry-2', 's3-entry-2', 'overwritten'],
      shows: 'picture',
      holds: [(now) => copiesOf(now, 2, ENTRY_C) === 4 && now.metrics.ok === 1],
      advice: {
        en: 'Someone may ask why x=C is not committed either. It is now in the same position as x=B was: it dates from term 3, and the current term is 5.',
        fr: 'On vous demandera peut-être pourquoi x=C n’est pas validée non plus. Elle est dans la même situation que x=B tout à l’heure : elle date du mandat 3, et le mandat en cours est le 5.',
      },
      question: {
        premise: {
          en: 'Five servers run Raft. In term 4, the leader s1 spread x=B, an entry from term 2, until s1, s2 and s3 all had it. Then s1 crashed. s5, whose last entry was from term 3, won the next election and overwrote x=B.',
          fr: 'Cinq serveurs exécutent Raft. Au mandat 4, le leader s1 a propagé x=B, une entrée du mandat 2, si bien que s1, s2 et s3 l’avaient. Puis s1 a planté. s5, dont la dernière entrée datait du mandat 3, a remporté l’élection suivante et écrasé x=B.',
        },
        asks: {
          en: 'Go back to term 4, when @s1 was the leader. What could it have done to make x=B safe?',
          fr: 'Revenons au mandat 4, quand @s1 était leader. Qu’aurait-il pu faire pour mettre x=B à l’abri ?',
        },
        answers: [
          {
            says: { en: 'Copy a new entry to @s2 and @s3', fr: 'Copier une nouvelle entrée sur @s2 et @s3' },
            why: {
              en: 'A majority of the logs would then end in term 4. The log of @s5 ends in term 3, so @s5 could not win.',
              fr: 'Une majorité des journaux se terminerait alors au mandat 4. Comme celui de @s5 s’arrête au mandat 3, @s5 ne pourrait pas gagner.',
            },
            right: true,
          },
          {
            says: { en: 'Copy x=B to @s4 as well', fr: 'Copier aussi x=B sur @s4' },
            why: {
              en: 'The log of @s4 would also end in term 2, so @s4 would still vote for @s5.',
              fr: 'Le journal de @s4 se terminerait lui aussi au mandat 2 : @s4 voterait quand même pour @s5.',
            },
            right: false,
          },
          {
            says: { en: 'Tell @s2 and @s3 that x=B is committed', fr: 'Annoncer à @s2 et @s3 que x=B est validée' },
            why: {
              en: 'Voters only compare last entries, so @s5 would still win. It would then erase a committed entry.',
              fr: 'Les votants ne comparent que les dernières entrées : @s5 gagnerait quand même, et effacerait une entrée validée.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'current-term-commit',
      run: commitsInTerm4,
      fromMs: 2180,
      until: 2300,
      leadIn: {
        en: 'Back in term 4, the client sends one more write. Watch the commit line.',
        fr: 'Retour au mandat 4, où le client envoie une écriture de plus. Surveillez le trait de validation.',
      },
      says: {
        en: 'We are back in term 4. This time, @s1 appends x=D and copies it to a majority. Under Raft’s **commit rule**, a majority is enough only for an entry from the current term, such as x=D. Committing x=D also commits every earlier entry, including x=B.',
        fr: 'Nous voici revenus au mandat 4. Cette fois, @s1 ajoute x=D et la copie sur une majorité. Selon la **règle de validation** de Raft, une majorité ne suffit que pour une entrée du mandat en cours, comme x=D. Valider x=D valide aussi toutes les entrées précédentes, dont x=B.',
      },
      short: {
        en: 'A majority has x=D, from the current term. That commits both x=D and x=B.',
        fr: 'Une majorité possède x=D, du mandat en cours. Cela valide à la fois x=D et x=B.',
      },
      parts: ['s1-log', 's2-log', 's3-log', 'committed'],
      shows: 'picture',
      holds: [(now) => committedEntries(now) === 3],
    },
    {
      id: 'entry-safe',
      run: commitsInTerm4,
      fromMs: 2380,
      until: 2780,
      leadIn: {
        en: '@s1 crashes, and @s5 runs for leader as before. Watch the replies from @s2 and @s3.',
        fr: '@s1 tombe en panne, et @s5 se présente comme avant. Observez les réponses de @s2 et @s3.',
      },
      says: {
        en: 'Once again, @s1 crashes and @s5 runs for term 5. But the logs of @s2 and @s3 now end in term 4, so both servers refuse. @s5 gets only {votes} of the 5 votes. Any future leader will have x=B in its log.',
        fr: 'De nouveau, @s1 tombe en panne et @s5 se présente pour le mandat 5. Mais les journaux de @s2 et @s3 se terminent désormais au mandat 4 : ces deux serveurs refusent. @s5 n’obtient que {votes} voix sur 5. Tout futur leader aura x=B dans son journal.',
      },
      short: {
        en: '@s2 and @s3 now refuse to vote for @s5, so x=B can no longer be erased.',
        fr: '@s2 et @s3 refusent désormais de voter pour @s5 : x=B ne peut plus être effacée.',
      },
      numbers: (now) => ({ votes: latestVotes(now) }),
      nodes: ['s5'],
      parts: ['s2-entry-3', 's3-entry-3'],
      shows: 'picture',
      holds: [hasNoLeader, (now) => now.metrics.ok === 3],
    },
  ],
  limits: {
    en: 'An entry is committed once the leader that created it has stored it on a majority. Entries from earlier terms are only committed indirectly, along with a newer entry. If no client writes, they could wait forever. A new leader therefore starts its term by appending an empty entry, called a **no-op entry**.',
    fr: 'Une entrée est validée dès que le leader qui l’a créée l’a copiée sur une majorité. Les entrées des mandats précédents ne sont validées qu’indirectement, avec une entrée plus récente. Si aucun client n’écrit, elles pourraient attendre indéfiniment. Un nouveau leader commence donc son mandat par une entrée vide, appelée **entrée no-op**.',
  },
}
