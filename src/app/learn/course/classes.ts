// Three complete classes of 90 minutes, of which 5 are for settling in. A story's time includes its votes, and an
// activity's its prediction and its discussion. A note gives the question to ask, the usual wrong answer and the right one.
// Students can read the notes, so they give no solution to hand in. They name parts, because a teacher's copy may reorder them.
import type { BuiltInPlan, StoryPart } from '../../../runs/plans/plan.ts'
import { activity } from './activities.ts'

/** `stories` are those of the other plans, which give each story its title. */
export function buildClasses(stories: readonly StoryPart[]): readonly BuiltInPlan[] {
  function story(path: `${string}/${string}`, minutes: number): StoryPart {
    const found = stories.find(({ pattern, id }) => `${pattern}/${id}` === path)
    if (!found) throw new Error(`The story ${path} is in no plan.`)
    return { ...found, minutes }
  }

  return [
    {
      id: 'resilience-class',
      title: { en: 'Containing a failure', fr: 'Contenir une panne' },
      objectives: {
        en: [
          'Explain how one slow service causes a cascading failure.',
          'Tune retries and a circuit breaker, and say what each setting costs.',
          'Protect a system with a timeout, a bulkhead or a fallback.',
        ].join('\n'),
        fr: [
          'Expliquer comment un service lent provoque une panne en cascade.',
          'Régler des retries et un circuit breaker, et dire ce que coûte chaque réglage.',
          'Protéger un système par un timeout, un bulkhead ou un mode dégradé.',
        ].join('\n'),
      },
      notes: {
        en: 'Students need to know what a request and a thread are. They work in pairs, on a phone or a laptop; the challenge “Slow suggestions” is easier on a laptop. Take a vote before each answer. The plan leaves 5 minutes for settling in. If time runs short, skip “How do bulkheads contain a failure?” first, and then let students finish the last challenge at home. They can also practise “Which calls does the breaker let through?” there, with nothing to hand in.',
        fr: 'Prérequis : les notions de requête et de thread. Les étudiants travaillent en binôme, sur téléphone ou sur ordinateur ; le défi « Suggestions lentes » est plus commode sur ordinateur. Faites voter avant chaque réponse. Le plan laisse 5 minutes pour s’installer. Si le temps manque, sautez d’abord « Comment les bulkheads isolent-ils une panne ? », puis laissez finir le dernier défi à la maison. L’entraînement « Quels appels le disjoncteur laisse-t-il passer ? » peut aussi s’y faire, sans rien à rendre.',
      },
      parts: [
        {
          ...story('circuit-breaker/ten-threads', 6),
          notes: {
            en: 'Ask first: which is worse for its callers, a service that is down or one that is slow? Students usually say “down”. In fact, it is the slow one, because each waiting call holds a thread, whereas an error releases it.',
            fr: 'Demandez d’abord ce qui est pire pour les appelants : un service arrêté, ou un service lent ? Les étudiants répondent souvent « arrêté ». En réalité, c’est le service lent, car chaque appel en attente retient un thread, alors qu’une erreur le libère.',
          },
        },
        {
          ...activity('bulkhead/sink-the-neighbour', 11),
          notes: {
            en: 'Ask how many permits a service holds once it is ten times slower. Students usually say “all ten”, as in the story. In fact, it holds about three: 6 calls per second × 0.5 s. Then comes their first challenge: move the pointer to show the fault tools, and ask which fault would hold the permits for longer.',
            fr: 'Demandez combien de permis retient un service dix fois plus lent. Les étudiants répondent souvent « les dix », comme dans l’histoire. En réalité, il en retient environ trois : 6 appels par seconde × 0,5 s. Vient ensuite leur premier défi : bougez la souris pour montrer les outils de panne, et demandez quelle panne retiendrait les permis plus longtemps.',
          },
        },
        {
          ...story('timeout/working-for-nobody', 7),
          notes: {
            en: 'Ask what the servers do when the client times out. Students usually say “they stop”. In fact, they keep working, because nobody tells them, and that wasted work delays the next calls.',
            fr: 'Demandez ce que font les serveurs quand le timeout du client expire. Les étudiants répondent souvent « ils s’arrêtent ». En réalité, ils continuent, car personne ne les prévient, et ce travail inutile retarde les appels suivants.',
          },
        },
        {
          ...story('retry/endless-rush', 6),
          notes: {
            en: 'Ask when the service recovers once the spike is over. Students usually say “when the queue drains”. In fact, it never does: with three attempts each, 8 requests per second become 24.',
            fr: 'Demandez quand le service se rétablit, une fois le pic passé. Les étudiants répondent souvent « quand la file se sera vidée ». En réalité, il ne se rétablit jamais : à trois tentatives chacune, 8 requêtes par seconde en deviennent 24.',
          },
        },
        {
          ...activity('retry/calm-the-storm', 12),
          notes: {
            en: 'Ask how many attempts reach the service ten seconds after the fault. Students usually say “8 per second again”. In fact, it is about 40: 8 requests × 5 attempts. After the task, ask which setting each pair changed, and which solutions remain if you do not control the clients.',
            fr: 'Demandez combien de tentatives le service reçoit dix secondes après la panne. Les étudiants répondent souvent « de nouveau 8 par seconde ». En réalité, il en reçoit environ 40 : 8 requêtes × 5 tentatives. Après la tâche, demandez quel réglage chaque binôme a modifié, et quelles solutions restent possibles si l’on ne maîtrise pas les clients.',
          },
        },
        {
          ...story('circuit-breaker/when-a-service-fails', 5),
          notes: {
            en: 'Ask what the open breaker does at the end of its wait, if the service is still failing. Students usually say “it stays open”. In fact, it cannot know that, so it lets three probes through, and opens again.',
            fr: 'Demandez ce que fait le disjoncteur ouvert à la fin de son attente, si le service est toujours en panne. Les étudiants répondent souvent « il reste ouvert ». En réalité, il ne peut pas le savoir : il laisse passer trois appels de test, puis se rouvre.',
          },
        },
        {
          ...activity('circuit-breaker/close-sooner', 9),
          notes: {
            en: 'Ask when the breaker closes, if the service recovers at 7 s. Students usually say “at 7 s”. In fact, it closes at about 12 s, after its next probes. After the task, collect the values on the board, and ask why nobody would always choose the smallest.',
            fr: 'Demandez quand le disjoncteur se referme, si le service se rétablit à 7 s. Les étudiants répondent souvent « à 7 s ». En réalité, il se referme vers 12 s, après ses prochains appels de test. Après la tâche, notez les valeurs au tableau, et demandez pourquoi on ne choisit pas toujours la plus petite.',
          },
        },
        {
          ...story('bulkhead/ship-that-does-not-sink', 6),
          notes: {
            en: 'Ask what happens when a healthy service needs a sixth permit, while the other bulkhead has free ones. Students usually say “it borrows one”. In fact, the request is rejected: that is the price of isolation.',
            fr: 'Demandez ce qui se passe quand un service sain a besoin d’un sixième permis, alors que l’autre bulkhead en a de libres. Les étudiants répondent souvent « il en emprunte un ». En réalité, la requête est rejetée : c’est le prix de l’isolation.',
          },
        },
        {
          ...activity('design/slow-recommendations', 23),
          notes: {
            en: 'Ask how soon checkout has to wait. Students usually say “after the 5 s timeout”. In fact, it takes 0.4 s: 12 workers ÷ 30 pages per second. Allow 4 minutes for that, 14 for the repair and 5 to compare two different repairs. Collect the solution links, with two sentences of explanation.',
            fr: 'Demandez au bout de combien de temps le paiement doit attendre. Les étudiants répondent souvent « après le timeout de 5 s ». En réalité, il suffit de 0,4 s : 12 workers ÷ 30 pages par seconde. Comptez 4 minutes pour cela, 14 pour la réparation et 5 pour comparer deux réparations différentes. Ramassez les liens des solutions, avec deux phrases d’explication.',
          },
        },
      ],
    },
    {
      id: 'messaging-class',
      title: { en: 'Decoupling with message queues', fr: 'Découpler avec des files de messages' },
      objectives: {
        en: [
          'Choose between synchronous, asynchronous and batch processing.',
          'Explain duplicates and consumer lag, and reduce both.',
          'Split a synchronous system with a queue, and compare before and after.',
        ].join('\n'),
        fr: [
          'Choisir entre traitement synchrone, asynchrone et par lots.',
          'Expliquer les doublons et le lag des consommateurs, et les réduire.',
          'Découper un système synchrone avec une file, et comparer avant et après.',
        ].join('\n'),
      },
      notes: {
        en: 'Students need to know what an API and a database are. They work in pairs, on a phone or a laptop; the challenge “Flash sale” is easier on a laptop. Take a vote before each answer. The plan leaves 5 minutes for settling in. If time runs short, skip “Does adding consumers always help?” first, and then let students finish the last challenge at home. They can also practise “Where does the consumer resume?” there, with nothing to hand in.',
        fr: 'Prérequis : les notions d’API et de base de données. Les étudiants travaillent en binôme, sur téléphone ou sur ordinateur ; le défi « Vente flash » est plus commode sur ordinateur. Faites voter avant chaque réponse. Le plan laisse 5 minutes pour s’installer. Si le temps manque, sautez d’abord « Ajouter des consommateurs est-il toujours utile ? », puis laissez finir le dernier défi à la maison. L’entraînement « Où le consommateur reprend-il ? » peut aussi s’y faire, sans rien à rendre.',
      },
      parts: [
        {
          ...story('async-messaging/when-is-an-order-taken', 7),
          notes: {
            en: 'Ask first: when a shop says “order received”, what has really been done? Students usually say “it is in the database”. In fact, with a queue, it has only been accepted, and it is only safe if the queue has written it to disk.',
            fr: 'Demandez d’abord : quand une boutique affiche « commande reçue », qu’a-t-elle réellement fait ? Les étudiants répondent souvent « elle l’a mise en base ». En réalité, avec une file, elle l’a seulement acceptée, et la commande n’est en sécurité que si la file l’a écrite sur disque.',
          },
        },
        {
          ...activity('async-messaging/backlog', 13),
          notes: {
            en: 'Ask what customers see when the queue itself is down. Students usually say “nothing”. In fact, they wait until it is back. For the second vote, have them calculate: (2 − 1.5) orders per second × 10 s is about 5. Keep six minutes for the challenge. It is their first, so move the pointer to show the fault tools, and ask how early their fault must start.',
            fr: 'Demandez ce que voient les clients quand la file elle-même est en panne. Les étudiants répondent souvent « rien ». En réalité, ils attendent son retour. Pour le second vote, faites calculer : (2 − 1,5) commande par seconde × 10 s, soit environ 5. Gardez six minutes pour le défi. C’est leur premier : bougez la souris pour montrer les outils de panne, et demandez à quel moment leur panne doit commencer au plus tard.',
          },
        },
        {
          ...story('message-queue/one-payment-two-workers', 7),
          notes: {
            en: 'Ask what happens to a message when its worker crashes. Students usually say “another worker gets it immediately”. In fact, the queue does not see the crash, and waits for the visibility timeout.',
            fr: 'Demandez ce que devient un message quand son worker plante. Les étudiants répondent souvent « un autre worker le reçoit aussitôt ». En réalité, la file ne voit pas le crash, et attend la fin du délai de visibilité.',
          },
        },
        {
          ...activity('message-queue/charge-once', 11),
          notes: {
            en: 'Allow seven minutes for the three votes, and four for the task. The first two show that after a crash, a long timeout delays the payment more than an extended one. Before the third, ask whether extending the timeout rules out duplicates. Students usually say “yes”. In fact, a worker that is cut off still charges the card, and so does its replacement. This leads to idempotence.',
            fr: 'Comptez sept minutes pour les trois votes, et quatre pour la tâche. Les deux premiers montrent qu’après un crash, un délai long retarde plus le paiement qu’un délai prolongé. Avant le troisième, demandez si prolonger le délai exclut tout doublon. Les étudiants répondent souvent « oui ». En réalité, un worker isolé débite quand même la carte, et son remplaçant aussi. Cela amène la notion d’idempotence.',
          },
        },
        {
          ...story('partitioned-log/three-words-first', 5),
          notes: {
            en: 'Ask what happens to a record once it has been read. Students usually say “it is deleted”, as in the queue that they have just seen. In fact, it stays, and the consumer only moves its offset.',
            fr: 'Demandez ce que devient un message une fois lu. Les étudiants répondent souvent « il est supprimé », comme dans la file qu’ils viennent de voir. En réalité, il reste, et le consommateur ne fait qu’avancer son offset.',
          },
        },
        {
          ...story('partitioned-log/one-consumer-too-many', 6),
          notes: {
            en: 'Ask how much a fourth consumer helps, with three partitions. Students usually say “a little”. In fact, it does not help at all, because a partition has only one reader in a group. It is only a spare.',
            fr: 'Demandez ce qu’apporte un quatrième consommateur, avec trois partitions. Les étudiants répondent souvent « un peu d’aide ». En réalité, il n’apporte rien, car une partition n’a qu’un lecteur par groupe. Il ne sert que de remplaçant.',
          },
        },
        {
          ...activity('partitioned-log/catch-up', 11),
          notes: {
            en: 'For the first vote, ask what the producers notice while the database is down. Students usually say “slower acknowledgements”. In fact, they notice nothing, because they only talk to the brokers. For the second, ask what the lag is 13 s later. Students usually say “close to zero”. In fact, it is still about 250 records, because only spare capacity reduces it. Leave six minutes for the task.',
            fr: 'Pour le premier vote, demandez ce que remarquent les producteurs pendant la panne de la base. Les étudiants répondent souvent « des acquittements plus lents ». En réalité, ils ne remarquent rien, car ils ne parlent qu’aux brokers. Pour le second, demandez où en est le lag 13 s plus tard. Les étudiants répondent souvent « proche de zéro ». En réalité, il reste environ 250 messages, car seule la capacité en réserve le réduit. Laissez six minutes pour la tâche.',
          },
        },
        {
          ...activity('design/flash-sale', 25),
          notes: {
            en: 'At most a quarter of the sale’s orders are confirmed. Ask who gets a confirmation just after the sale. Students usually say “those who were waiting”. In fact, nobody does, because every response comes too late. Allow 5 minutes for the votes, 15 to split the system, and 5 for “Compare before and after”, on the students’ screens: what does a response now promise? Collect the solution links.',
            fr: 'Au plus un quart des commandes de la promotion sont confirmées. Demandez qui reçoit une confirmation juste après. Les étudiants répondent souvent « ceux qui attendaient ». En réalité, personne n’en reçoit, car chaque réponse arrive trop tard. Comptez 5 minutes pour les votes, 15 pour découper le système, et 5 pour « Comparer avant et après », sur l’écran des étudiants : que promet désormais une réponse ? Ramassez les liens des solutions.',
          },
        },
      ],
    },
    {
      id: 'microservices-class',
      title: { en: 'From a monolith to microservices', fr: 'Du monolithe aux microservices' },
      objectives: {
        en: [
          'Weigh a monolith against microservices that each own a database.',
          'Say what a gateway, API composition and a saga solve, and how each fails.',
          'Remove a single point of failure from a design.',
        ].join('\n'),
        fr: [
          'Comparer un monolithe à des microservices ayant chacun leur base.',
          'Dire à quoi servent une gateway, la composition d’API et une saga, et comment elles échouent.',
          'Éliminer un point unique de défaillance d’une architecture.',
        ].join('\n'),
      },
      notes: {
        en: 'Students need to know what an API and a transaction are. They work in pairs, on a phone or a laptop; the challenge “Lose a server” is easier on a laptop. Take a vote before each answer. The plan leaves 5 minutes for settling in. If time runs short, skip “What does an API gateway do?” first, and then let students finish the last challenge at home. They can also practise “Which compensations run?” there, with nothing to hand in.',
        fr: 'Prérequis : les notions d’API et de transaction. Les étudiants travaillent en binôme, sur téléphone ou sur ordinateur ; le défi « Un serveur en moins » est plus commode sur ordinateur. Faites voter avant chaque réponse. Le plan laisse 5 minutes pour s’installer. Si le temps manque, sautez d’abord « À quoi sert une API gateway ? », puis laissez finir le dernier défi à la maison. L’entraînement « Quelles compensations sont exécutées ? » peut aussi s’y faire, sans rien à rendre.',
      },
      parts: [
        {
          ...story('monolith-to-microservices/shop-that-grew', 9),
          notes: {
            en: 'List on the board what students expect from microservices, and return to the list at the end. Students usually say “faster pages”. In fact, each page is slower, because of the network, and a monolith with a cache serves as many.',
            fr: 'Notez au tableau ce que les étudiants attendent des microservices, et reprenez cette liste à la fin. Les étudiants répondent souvent « des pages plus rapides ». En réalité, chaque page est plus lente, à cause du réseau, et un monolithe doté d’un cache en sert autant.',
          },
        },
        {
          ...activity('monolith-to-microservices/single-point', 11),
          notes: {
            en: 'Ask how many requests fail when one of five replicas crashes. Students usually say “hardly any”. In fact, one in five does, because the load balancer has no health checks. Then comes their first challenge: move the pointer to show the fault tools, and have each pair name a node before they try.',
            fr: 'Demandez combien de requêtes échouent quand un réplica sur cinq plante. Les étudiants répondent souvent « presque aucune ». En réalité, une sur cinq échoue, car le load balancer n’a pas de health check. Vient ensuite leur premier défi : bougez la souris pour montrer les outils de panne, et demandez à chaque binôme de désigner un nœud avant d’essayer.',
          },
        },
        {
          ...story('database-per-service/nobody-can-order', 6),
          notes: {
            en: 'Ask what slow reports do to the orders. Students usually say “they slow them down”. In fact, the orders time out, because the reports hold every connection of the shared pool.',
            fr: 'Demandez l’effet des rapports lents sur les commandes. Les étudiants répondent souvent « ils les ralentissent ». En réalité, les commandes expirent, car les rapports retiennent toutes les connexions du pool partagé.',
          },
        },
        {
          ...activity('database-per-service/schema-change', 8),
          notes: {
            en: 'Ask whether a crash of Payments reaches Orders. Students usually say “yes, they share a database”. In fact, it does not: they share connections and a schema. The challenge is a single action, so have each pair say first which service it will break.',
            fr: 'Demandez si un crash de Paiements atteint Commandes. Les étudiants répondent souvent « oui, ils partagent une base ». En réalité, le crash ne se propage pas : ils partagent des connexions et un schéma. Le défi tient en une action : demandez d’abord à chaque binôme quel service elle cassera.',
          },
        },
        {
          ...story('api-gateway/one-door', 7),
          notes: {
            en: 'Ask whether the order exists after the gateway has returned a timeout. Students usually say “no”. In fact, it does, because the gateway only stopped waiting, and the customer’s second try creates another.',
            fr: 'Demandez si la commande existe après un timeout de la passerelle. Les étudiants répondent souvent « non ». En réalité, elle existe, car la passerelle a seulement cessé d’attendre, et le second essai du client en crée une autre.',
          },
        },
        {
          ...story('api-composition/one-part-is-missing', 8),
          notes: {
            en: 'Ask what separate databases make harder: composition answers for queries, and the saga for transactions. When a service crashes, students usually say “an immediate error”. In fact, the error only comes at the deadline, because a crashed service sends nothing.',
            fr: 'Demandez ce que des bases séparées rendent plus difficile : la composition y répond pour les requêtes, et la saga pour les transactions. Quand un service plante, les étudiants répondent souvent « une erreur immédiate ». En réalité, l’erreur n’arrive qu’à l’échéance, car un service planté n’envoie rien.',
          },
        },
        {
          ...activity('api-composition/hidden-gap', 8),
          notes: {
            en: 'Ask how many errors a dashboard counts while Delivery is down. Students usually say “one request in five”. In fact, it counts none, because a partial page is a success. After the challenge, ask what the team should measure instead.',
            fr: 'Demandez combien d’erreurs compte un tableau de bord pendant la panne de Livraison. Les étudiants répondent souvent « une requête sur cinq ». En réalité, il n’en compte aucune, car une page partielle est un succès. Après le défi, demandez ce que l’équipe devrait mesurer à la place.',
          },
        },
        {
          ...story('saga/last-step-first', 5),
          notes: {
            en: 'Ask what happens to the reserved items when the payment is rejected. Students usually say “the database rolls them back”. In fact, that transaction has committed, so the orchestrator must ask for a compensation.',
            fr: 'Demandez ce que deviennent les articles réservés quand le paiement est refusé. Les étudiants répondent souvent « la base fait un rollback ». En réalité, cette transaction est déjà validée : l’orchestrateur doit demander une compensation.',
          },
        },
        {
          ...activity('design/lose-a-server', 23),
          notes: {
            en: 'Ask how the load on the two remaining servers changes. Students usually say “it rises by half”. In fact, it stays the same, because the crashed server still gets a third of the requests. Allow 4 minutes for that, 14 for the repair and 5 to conclude. Collect the solution links, and end with the list on the board: which expectations held, and at what cost?',
            fr: 'Demandez comment évolue la charge des deux serveurs restants. Les étudiants répondent souvent « elle augmente de moitié ». En réalité, elle ne change pas, car le serveur planté reçoit toujours un tiers des requêtes. Comptez 4 minutes pour cela, 14 pour la réparation et 5 pour conclure. Ramassez les liens des solutions, et terminez par la liste du tableau : quelles attentes se sont vérifiées, et à quel prix ?',
          },
        },
      ],
    },
  ]
}
