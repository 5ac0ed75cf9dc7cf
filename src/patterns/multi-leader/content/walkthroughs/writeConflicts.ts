// A story about two sites that change one product during a partition, and three ways to resolve the conflict.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { MultiLeaderSettings } from '../../parameters.ts'
import { PARTITIONED, SKEWED_CLOCK } from '../situations.ts'
import { bothCount, bothShow, keepOwnNames, likesAt } from './measurements.ts'

/** Updates are slow enough to follow, and the first anti-entropy exchange comes just after the partition. */
const SLOW_NETWORK = { ...PARTITIONED.parameters, latency: 400, compareInterval: 8000 }
const RENAMES = PARTITIONED.interventions.filter((line) => !line.includes(' like '))
/** Oslo's first likes wait for Lyon's to arrive, so that both sites count five when the partition begins. */
const LIKES = [
  ...[100, 200, 4400, 4800].map((ms) => `ask client like at ${ms}ms`),
  ...[1000, 1100, 1200, 5600, 6000, 6400].map((ms) => `ask client2 like at ${ms}ms`),
  'partition lyon | oslo at 3s',
  'heal at 7500ms',
]
const PLAIN_COUNTER = { parameters: { ...SLOW_NETWORK, ownRows: false }, interventions: LIKES }
/** The exchange that follows the partition. */
const EXCHANGE = { fromMs: 7900, until: 8550, speed: 0.13 }

export const writeConflicts: Walkthrough<MultiLeaderSettings> = {
  id: 'two-may-write',
  title: { en: 'When two leaders’ writes conflict', fr: 'Conflits d’écriture entre deux leaders' },
  minutes: 5,
  run: { ...PARTITIONED, parameters: SLOW_NETWORK, interventions: RENAMES },
  shows: 'picture',
  steps: [
    {
      id: 'two-leaders',
      fromMs: 950,
      until: 1500,
      speed: 0.12,
      leadIn: {
        en: 'A user in @lyon names a product. Follow that write, and notice when the user gets an answer.',
        fr: 'Un utilisateur de @lyon donne un nom à un produit. Suivez cette écriture, et repérez le moment où il reçoit sa réponse.',
      },
      hides: ['likes'],
      says: {
        en: 'An online shop runs at two sites, @lyon and @oslo. Each site has its own **leader**, a database server that accepts writes. A user in @lyon names a product “Shoes”. @lyon saves the name without waiting for @oslo, and sends @oslo a copy afterwards.',
        fr: 'Une boutique en ligne est hébergée à @lyon et à @oslo. Chaque site a son propre **leader**, un serveur de base de données qui accepte les écritures. À @lyon, un utilisateur nomme un produit « Shoes ». @lyon enregistre ce nom sans attendre @oslo, puis lui en envoie une copie.',
      },
      short: {
        en: 'Each site has a **leader**. @lyon saves a write, and then copies it to @oslo.',
        fr: 'Chaque site a son **leader**. @lyon enregistre une écriture, puis la copie vers @oslo.',
      },
      nodes: ['lyon', 'oslo'],
      holds: [bothShow('Shoes')],
    },
    {
      id: 'concurrent-writes',
      fromMs: 2800,
      until: 6600,
      speed: 0.45,
      leadIn: {
        en: 'The link between the sites is about to fail. Watch the name that each leader holds.',
        fr: 'Le lien entre les deux sites va tomber en panne. Observez le nom que détient chaque leader.',
      },
      hides: ['likes'],
      says: {
        en: 'A **network partition** separates the sites, but both keep accepting writes. @lyon renames the product “Red shoes”. Later, @oslo renames it “Warm shoes”. Neither site has seen the other’s change, so these are **concurrent writes**.',
        fr: 'Une **partition réseau** sépare les sites, mais tous deux acceptent toujours les écritures. @lyon renomme le produit « Red shoes ». Plus tard, @oslo le renomme « Warm shoes ». Aucun site n’a vu la modification de l’autre : ce sont des **écritures concurrentes**.',
      },
      short: {
        en: 'During a partition, both sites rename the product. These are **concurrent writes**.',
        fr: 'Pendant une partition, les deux sites renomment le produit : ce sont des **écritures concurrentes**.',
      },
      nodes: ['lyon', 'oslo'],
      question: {
        premise: {
          en: 'Two sites, @lyon and @oslo, each have a leader and an accurate clock. During a network partition, a user in @lyon renames a product “Red shoes”, with the timestamp 4 s. A user in @oslo renames it “Warm shoes”, with the timestamp 6 s. Both get a confirmation.',
          fr: 'Deux sites, @lyon et @oslo, ont chacun un leader et une horloge juste. Pendant une partition réseau, un utilisateur de @lyon renomme un produit « Red shoes », avec l’horodatage 4 s. Un utilisateur d’@oslo le renomme « Warm shoes », avec l’horodatage 6 s. Tous deux reçoivent une confirmation.',
        },
        asks: {
          en: 'The sites settle conflicts by comparing the timestamps shown on the writes. Once the network has healed, what does the user in @lyon see?',
          fr: 'Les sites règlent les conflits en comparant les horodatages des écritures. Une fois le réseau rétabli, que voit l’utilisateur de @lyon ?',
        },
        answers: [
          {
            says: { en: 'An error that reports the conflict', fr: 'Une erreur qui signale le conflit' },
            why: {
              en: 'The write was confirmed seconds ago, so it is too late to return an error.',
              fr: 'L’écriture a été confirmée il y a plusieurs secondes : il est trop tard pour renvoyer une erreur.',
            },
            right: false,
          },
          {
            says: { en: '“Warm shoes”, with no warning', fr: '« Warm shoes », sans avertissement' },
            why: {
              en: '“Warm shoes” has the later timestamp, so it replaces “Red shoes” at both sites.',
              fr: '« Warm shoes » a l’horodatage le plus récent, et remplace donc « Red shoes » sur les deux sites.',
            },
            right: bothShow('Warm shoes'),
          },
          {
            says: { en: '“Red shoes”, which @lyon confirmed', fr: '« Red shoes », que @lyon a confirmé' },
            why: {
              en: 'Both sites apply the same rule, so they end up with the same name.',
              fr: 'Les deux sites appliquent la même règle, et aboutissent donc au même nom.',
            },
            right: keepOwnNames,
          },
        ],
      },
      advice: {
        en: 'Ask who would notice the loss, and when. By then, the user in @lyon has closed the page.',
        fr: 'Demandez qui remarquerait la perte, et à quel moment. L’utilisateur de @lyon a déjà fermé la page.',
      },
    },
    {
      id: 'last-write-wins',
      ...EXCHANGE,
      leadIn: {
        en: 'The network has healed, and the leaders send each other their data. Follow “Red shoes”.',
        fr: 'Le réseau est rétabli, et les leaders s’envoient leurs données. Suivez « Red shoes ».',
      },
      hides: ['likes'],
      says: {
        en: 'The network heals, and the sites exchange their data. Both keep “Warm shoes”, whose timestamp is later. This rule is called **last write wins**. The sites agree again, but “Red shoes” is lost, although its author was told that it was saved.',
        fr: 'Le réseau est rétabli, et les sites échangent leurs données. Tous deux gardent « Warm shoes », dont l’horodatage est plus récent. Cette règle s’appelle **last write wins** (la dernière écriture l’emporte). Les sites sont de nouveau d’accord, mais « Red shoes » est perdu, alors que son auteur avait reçu une confirmation.',
      },
      short: {
        en: 'With **last write wins**, the sites agree again, but “Red shoes” is silently lost.',
        fr: 'Avec **last write wins**, les sites sont de nouveau d’accord, mais « Red shoes » est perdu.',
      },
      parts: ['discarded'],
      question: {
        premise: {
          en: 'Two sites, @lyon and @oslo, settle conflicts by last write wins. During a network partition, @lyon renamed a product “Red shoes” at 4 s, and @oslo renamed it “Warm shoes” at 6 s. With accurate clocks, both sites ended up with “Warm shoes”.',
          fr: 'Deux sites, @lyon et @oslo, règlent les conflits par last write wins. Pendant une partition réseau, @lyon a renommé un produit « Red shoes » à 4 s, et @oslo l’a renommé « Warm shoes » à 6 s. Avec des horloges justes, les deux sites ont fini par garder « Warm shoes ».',
        },
        asks: {
          en: 'Now suppose that @lyon’s clock is 5 s ahead. The product is still renamed there at 4 s, and in @oslo at 6 s. Which name do the sites end up with?',
          fr: 'Supposons maintenant que l’horloge de @lyon avance de 5 s. Le produit y est toujours renommé à 4 s, puis à @oslo à 6 s. Quel nom les sites gardent-ils ?',
        },
        answers: [
          {
            says: { en: '“Red shoes” at both sites', fr: '« Red shoes » sur les deux sites' },
            why: {
              en: '@lyon’s clock reads 9 s when it writes, so its write looks newer than the one made at 6 s.',
              fr: 'Au moment de l’écriture, l’horloge de @lyon indique 9 s. Cette écriture paraît donc plus récente que celle faite à 6 s.',
            },
            right: bothShow('Red shoes'),
          },
          {
            says: { en: '“Warm shoes” at both sites', fr: '« Warm shoes » sur les deux sites' },
            why: {
              en: '@oslo did write last, but the sites can only compare timestamps.',
              fr: '@oslo a bien écrit en dernier, mais les sites ne peuvent comparer que les horodatages.',
            },
            right: bothShow('Warm shoes'),
          },
          {
            says: {
              en: 'A different name at each site',
              fr: 'Un nom différent sur chaque site',
            },
            why: {
              en: 'A write keeps the timestamp that it was given, so both sites compare the same two numbers.',
              fr: 'Une écriture garde l’horodatage qu’elle a reçu : les deux sites comparent donc les deux mêmes nombres.',
            },
            right: keepOwnNames,
          },
        ],
      },
      advice: {
        en: 'Ask how two distant machines could know which one wrote last. Real clocks usually differ by milliseconds, and occasionally by minutes.',
        fr: 'Demandez comment deux machines distantes pourraient savoir laquelle a écrit en dernier. Les vraies horloges diffèrent en général de quelques millisecondes, et parfois de plusieurs minutes.',
      },
    },
    {
      id: 'clock-skew',
      run: { interventions: [SKEWED_CLOCK, ...RENAMES] },
      ...EXCHANGE,
      leadIn: {
        en: 'Here is the same exchange, with @lyon’s clock ahead. Compare the two timestamps.',
        fr: 'Voici le même échange, avec l’horloge de @lyon en avance. Comparez les deux horodatages.',
      },
      hides: ['likes'],
      says: {
        en: '@lyon saved “Red shoes” at 4 s, but its clock gave the write a timestamp of 9 s. So the older name wins, and the newer one is lost. A difference between clocks is called **clock skew**, and last write wins cannot detect it.',
        fr: '@lyon a enregistré « Red shoes » à 4 s, mais son horloge indiquait alors 9 s. Le nom le plus ancien l’emporte donc, et le plus récent est perdu. Un écart entre deux horloges s’appelle un **décalage d’horloge**, et la règle last write wins ne peut pas le détecter.',
      },
      short: {
        en: 'Because of **clock skew**, the older write gets the later timestamp and wins.',
        fr: 'À cause du **décalage d’horloge**, l’écriture la plus ancienne paraît la plus récente et l’emporte.',
      },
      nodes: ['lyon'],
      parts: ['discarded'],
    },
    {
      id: 'version-vectors',
      run: { parameters: { ...SLOW_NETWORK, conflict: 'manual' } },
      ...EXCHANGE,
      leadIn: {
        en: 'This time, each write carries two counters instead of a timestamp. Watch the writes land.',
        fr: 'Cette fois, chaque écriture porte deux compteurs au lieu d’un horodatage. Regardez-les arriver.',
      },
      hides: ['likes'],
      says: {
        en: 'The two counters form a **version vector**: they say how many writes from @lyon and from @oslo a version includes. “Red shoes” is ahead on the first and “Warm shoes” on the second, so neither replaces the other. The sites keep both versions, called **siblings**, until someone chooses one.',
        fr: 'Ces deux compteurs forment un **vecteur de versions** : ils indiquent combien d’écritures de @lyon et d’@oslo une version inclut. « Red shoes » est en avance sur le premier, et « Warm shoes » sur le second : aucune version ne remplace l’autre. Les sites gardent les deux, appelées **siblings**, jusqu’à ce que quelqu’un choisisse.',
      },
      short: {
        en: '**Version vectors** detect the conflict, so the sites keep both names as **siblings**.',
        fr: 'Les **vecteurs de versions** détectent le conflit : les sites gardent les deux noms, appelés **siblings**.',
      },
      parts: ['name-lyon', 'name-oslo'],
      holds: [bothShow('Red shoes / Warm shoes')],
      advice: {
        en: 'To resolve the conflict live, open this step in the lab, select a site, and choose the name to keep.',
        fr: 'Pour résoudre le conflit en direct, ouvrez cette étape dans le laboratoire, sélectionnez un site et choisissez le nom à garder.',
      },
    },
    {
      id: 'concurrent-likes',
      run: PLAIN_COUNTER,
      fromMs: 4100,
      until: 6900,
      speed: 0.4,
      leadIn: {
        en: 'Back to the partition, with other data: the product’s number of likes. Watch it at each site.',
        fr: 'Revenons à la partition, avec une autre donnée : le nombre de « j’aime » du produit. Observez-le sur chaque site.',
      },
      hides: ['name'],
      says: {
        en: 'Users can also give the product a “like”. The count is stored as a single number, which was 5 when the partition began. @lyon then received 2 more likes, and shows 7. Later, @oslo received 3 more, and shows 8.',
        fr: 'Les utilisateurs peuvent aussi donner un « j’aime » au produit. Le total est stocké sous la forme d’un simple nombre, qui valait 5 au début de la partition. @lyon a ensuite reçu 2 « j’aime », et en affiche 7. Plus tard, @oslo en a reçu 3, et en affiche 8.',
      },
      short: {
        en: 'Starting from 5 likes, @lyon counts up to 7 and @oslo up to 8.',
        fr: 'En partant de 5 « j’aime », @lyon compte jusqu’à 7 et @oslo jusqu’à 8.',
      },
      parts: ['likes-lyon', 'likes-oslo'],
      holds: [(now) => likesAt(now, 'lyon') === 7 && likesAt(now, 'oslo') === 8],
      question: {
        premise: {
          en: 'Two sites, @lyon and @oslo, each have a leader and an accurate clock. They store a product’s likes as a single number, which was 5 when a network partition began. @lyon then received 2 more likes, and shows 7. Later, @oslo received 3 more, and shows 8.',
          fr: 'Deux sites, @lyon et @oslo, ont chacun un leader et une horloge juste. Ils stockent les « j’aime » d’un produit sous la forme d’un simple nombre, qui valait 5 au début d’une partition réseau. @lyon en a ensuite reçu 2, et en affiche 7. Plus tard, @oslo en a reçu 3, et en affiche 8.',
        },
        asks: {
          en: 'The sites use last write wins. How many likes will they show once the network heals?',
          fr: 'Les sites appliquent de nouveau la règle last write wins. Combien de « j’aime » afficheront-ils une fois le réseau rétabli ?',
        },
        answers: [
          {
            says: { en: '7', fr: '7' },
            why: {
              en: '@lyon’s 7 has the earlier timestamp, so it is discarded.',
              fr: 'Le 7 de @lyon a l’horodatage le plus ancien : il est donc écarté.',
            },
            right: bothCount(7),
          },
          {
            says: { en: '8', fr: '8' },
            why: {
              en: '@oslo’s 8 has the later timestamp, so it replaces @lyon’s 7.',
              fr: 'Le 8 d’@oslo a l’horodatage le plus récent, et remplace donc le 7 de @lyon.',
            },
            right: bothCount(8),
          },
          {
            says: { en: '10', fr: '10' },
            why: {
              en: '10 is the true total, but last write wins keeps one of the two numbers instead of combining them.',
              fr: '10 est le vrai total, mais last write wins garde l’un des deux nombres au lieu de les combiner.',
            },
            right: bothCount(10),
          },
          {
            says: { en: '15', fr: '15' },
            why: {
              en: 'The sites do not add their numbers up. That would also count the first 5 likes twice.',
              fr: 'Les sites n’additionnent pas leurs nombres. Cela compterait d’ailleurs deux fois les 5 premiers « j’aime ».',
            },
            right: bothCount(15),
          },
        ],
      },
    },
    {
      id: 'lost-likes',
      run: PLAIN_COUNTER,
      ...EXCHANGE,
      leadIn: {
        en: 'The network has healed. Follow the two numbers as they cross.',
        fr: 'Le réseau est rétabli. Suivez les deux nombres qui se croisent.',
      },
      hides: ['name'],
      says: {
        en: 'Both sites now show 8 likes instead of 10. @oslo’s number replaced @lyon’s, so the likes that @lyon received during the partition are lost. Asking someone to choose would not help, because both 7 and 8 are wrong.',
        fr: 'Les deux sites affichent maintenant 8 « j’aime » au lieu de 10. Le nombre d’@oslo a remplacé celui de @lyon : les « j’aime » reçus à @lyon pendant la partition sont perdus. Demander à quelqu’un de choisir ne servirait à rien, car 7 et 8 sont tous les deux faux.',
      },
      short: {
        en: 'Both sites show 8 likes instead of 10.',
        fr: 'Les deux sites affichent 8 « j’aime » au lieu de 10.',
      },
      parts: ['discarded'],
    },
    {
      id: 'crdt-counter',
      run: { interventions: LIKES },
      ...EXCHANGE,
      leadIn: {
        en: 'The likes are the same, but each leader now keeps one count per site. Watch the totals.',
        fr: 'Les « j’aime » sont les mêmes, mais chaque leader tient désormais un compteur par site. Observez les totaux.',
      },
      hides: ['name'],
      says: {
        en: 'The solution is to keep one count per site. Each site counts only the likes that it receives, so writes never conflict. Since the start, @lyon has received 4 likes and @oslo 6, which makes 10. Data that merges automatically like this is called a **conflict-free replicated data type (CRDT)**.',
        fr: 'La solution est de tenir un compteur par site. Chaque site ne compte que les « j’aime » qu’il reçoit, ce qui évite tout conflit. Depuis le début, @lyon en a reçu 4 et @oslo 6. La somme donne le vrai total, 10. Une donnée dont les copies fusionnent ainsi automatiquement est un **CRDT** (type de données répliqué sans conflit).',
      },
      short: {
        en: 'A **CRDT** counter keeps one count per site, so all 10 likes survive.',
        fr: 'Un compteur **CRDT** tient un total par site : les 10 « j’aime » sont tous conservés.',
      },
      parts: ['likes-lyon', 'likes-oslo'],
      holds: [bothCount(10)],
    },
  ],
  limits: {
    en: 'Version vectors and CRDTs avoid lost updates, but they cannot enforce a rule such as a stock limit. For example, both sites could sell the last pair of shoes. To prevent that, each sale must go through a single leader, or be approved by a majority of the sites.',
    fr: 'Les vecteurs de versions et les CRDT évitent de perdre des mises à jour, mais ne peuvent pas faire respecter une limite de stock. Par exemple, les deux sites pourraient vendre la dernière paire de chaussures. Pour l’empêcher, chaque vente doit passer par un leader unique, ou être approuvée par une majorité de sites.',
  },
}
