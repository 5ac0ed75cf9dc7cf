// Comparing orders defeats one traitor among four generals, but not among three. PBFT then drops the timetable.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ByzantineSettings } from '../../parameters.ts'
import { LIAR, TWO_FACED_COMMANDER } from '../situations.ts'
import { areSplit, decide } from './measurements.ts'

export const outvotingATraitor: Walkthrough<ByzantineSettings> = {
  id: 'outvoting-a-traitor',
  title: { en: 'How can nodes agree if one of them lies?', fr: 'Comment s’accorder quand un nœud ment ?' },
  minutes: 5,
  shows: 'picture',
  run: { variant: 'oral', untilMs: 1000, interventions: TWO_FACED_COMMANDER },
  steps: [
    {
      id: 'army-split',
      run: { parameters: { relay: false } },
      fromMs: 90,
      until: 340,
      speed: 0.07,
      leadIn: {
        en: 'Three lieutenants must all attack, or all retreat. Watch the cards that @g1 sends them.',
        fr: 'Trois lieutenants doivent tous attaquer, ou tous battre en retraite. Observez les cartes que @g1 leur envoie.',
      },
      says: {
        en: '@g1 is a traitor, or in computing terms, a node with a **Byzantine fault**. It sends different orders to different lieutenants. Each one obeys, so the army is split.',
        fr: '@g1 est un traître. En informatique, on parle de **panne byzantine**. Il n’envoie pas le même ordre à tous les lieutenants. Chacun obéit, et l’armée est divisée.',
      },
      short: {
        en: '@g1 gives conflicting orders, and splits the army.',
        fr: '@g1 donne des ordres contradictoires, et divise l’armée.',
      },
      nodes: ['g1'],
      holds: [areSplit('g2', 'g3')],
    },
    {
      id: 'orders-compared',
      fromMs: 90,
      until: 540,
      speed: 0.07,
      leadIn: {
        en: 'This time, each lieutenant passes its order on to the other two. Watch the tray of @g3.',
        fr: 'Cette fois, chaque lieutenant transmet son ordre aux deux autres. Observez les cartes de @g3.',
      },
      says: {
        en: 'Comparing orders defeats this **equivocation**. Every lieutenant ends up with the same cards, two for attack and one for retreat, and follows the majority. Even @g3 attacks, although it was told to retreat.',
        fr: 'La comparaison des ordres déjoue ce **double discours**. Tous les lieutenants finissent avec les mêmes cartes, deux pour l’attaque et une pour la retraite, et suivent la majorité. Même @g3 attaque, malgré l’ordre qu’il a reçu.',
      },
      short: {
        en: 'The lieutenants all hold the same cards, so they all attack.',
        fr: 'Les lieutenants ont tous les mêmes cartes : ils attaquent tous.',
      },
      nodes: ['g3'],
      holds: [decide('attack', 'g2', 'g3', 'g4')],
    },
    {
      id: 'liar-outvoted',
      run: { interventions: LIAR },
      fromMs: 90,
      until: 540,
      speed: 0.07,
      leadIn: {
        en: 'Now @g1 is loyal, and @g3 is the traitor. Compare the card that it receives with those that it sends.',
        fr: 'Maintenant, @g1 est loyal et c’est @g3 qui trahit. Comparez la carte qu’il reçoit à celles qu’il envoie.',
      },
      says: {
        en: '@g3 receives “attack”, but reports “retreat”. Each loyal lieutenant holds two true cards against one false card, so both obey @g1. They do not need to know who lied.',
        fr: '@g3 reçoit « attaque », mais rapporte « retraite ». Chaque lieutenant loyal a deux cartes vraies contre une fausse, et obéit donc à @g1. Il n’a pas besoin de savoir qui a menti.',
      },
      short: {
        en: 'Two true cards outvote the lie of @g3.',
        fr: 'Deux cartes vraies l’emportent sur le mensonge de @g3.',
      },
      nodes: ['g2', 'g4'],
      holds: [decide('attack', 'g2', 'g4')],
      question: {
        premise: {
          en: 'A commander sends an order to three lieutenants: @g2, @g3 and @g4. They relay it to each other in unsigned messages, and follow the majority. @g3 lies about the order, but is outvoted. Nobody knows in advance which general is the traitor.',
          fr: 'Un commandant envoie un ordre à trois lieutenants : @g2, @g3 et @g4. Ils se le répètent dans des messages non signés, et suivent la majorité. @g3 ment sur l’ordre reçu, mais il est mis en minorité. Personne ne sait d’avance quel général est le traître.',
        },
        asks: {
          en: 'Remove @g4, so that two generals out of three are loyal. Can @g2 still work out the right order?',
          fr: 'Retirons @g4 : deux généraux sur trois sont loyaux. @g2 peut-il encore retrouver le bon ordre ?',
        },
        answers: [
          {
            says: {
              en: 'Yes, the loyal generals are still a majority',
              fr: 'Oui, les généraux loyaux restent majoritaires',
            },
            why: {
              en: '@g2 has no opinion of its own to add. It only has one card from @g1 and one from the traitor.',
              fr: '@g2 n’a pas d’avis personnel à ajouter. Il n’a qu’une carte de @g1 et une du traître.',
            },
            right: decide('attack', 'g2'),
          },
          {
            says: {
              en: 'No, either of the other two could be the liar',
              fr: 'Non, chacun des deux autres pourrait mentir',
            },
            why: {
              en: 'It holds one card of each kind, and nothing tells it which one is true.',
              fr: 'Il a une carte de chaque sorte, et rien ne lui indique laquelle est vraie.',
            },
            right: decide('retreat', 'g2'),
          },
        ],
      },
    },
    {
      id: 'three-generals',
      run: { parameters: { generals: 3 }, interventions: LIAR },
      fromMs: 90,
      until: 540,
      speed: 0.07,
      leadIn: { en: 'Watch the two cards that reach @g2.', fr: 'Observez les deux cartes que reçoit @g2.' },
      says: {
        en: '@g2 holds one card of each kind. It falls back on retreat, and so disobeys a loyal commander. Could it simply trust @g1 instead?',
        fr: '@g2 a une carte de chaque sorte. Il se rabat sur la retraite, et désobéit ainsi à un commandant loyal. Ne pourrait-il pas simplement croire @g1 ?',
      },
      short: {
        en: '@g2 faces a tie, and disobeys a loyal commander.',
        fr: 'Faute de majorité, @g2 désobéit à un commandant loyal.',
      },
      nodes: ['g2'],
      holds: [decide('retreat', 'g2')],
    },
    {
      id: 'same-cards',
      run: { parameters: { generals: 3 } },
      fromMs: 90,
      until: 540,
      speed: 0.07,
      leadIn: {
        en: 'This time, @g1 is the traitor. Watch the cards of @g2 again.',
        fr: 'Cette fois, c’est @g1 qui trahit. Observez de nouveau les cartes de @g2.',
      },
      says: {
        en: '@g2 holds exactly the same cards as before, but trusting @g1 would now split the army. An **oral message** proves nothing about who lied, so no rule works in both cases. Tolerating f traitors takes 3f + 1 generals.',
        fr: '@g2 a exactement les mêmes cartes, mais croire @g1 diviserait maintenant l’armée. Un **message oral** ne prouve pas qui a menti : aucune règle ne convient donc aux deux cas. Pour tolérer f traîtres, il faut 3f + 1 généraux.',
      },
      short: {
        en: 'The traitor has changed, but @g2 holds the same cards.',
        fr: 'Le traître a changé, mais @g2 a les mêmes cartes.',
      },
      nodes: ['g2'],
      holds: [decide('retreat', 'g2', 'g3')],
    },
    {
      id: 'pbft-quorums',
      run: { variant: 'pbft', interventions: LIAR },
      fromMs: 90,
      until: 740,
      speed: 0.08,
      leadIn: {
        en: 'Four generals now vote twice. Watch the matching cards pile up towards the line in each tray.',
        fr: 'Quatre généraux votent maintenant deux fois. Regardez les cartes concordantes s’accumuler jusqu’au trait.',
      },
      says: {
        en: 'So far, a late message would have counted as “retreat”. In **PBFT**, a general waits instead, until it has three matching votes out of four in each of two phases. The loyal generals reach this **Byzantine quorum** without @g3.',
        fr: 'Jusqu’ici, un message en retard aurait compté pour « retraite ». Avec **PBFT**, un général attend d’avoir trois votes concordants sur quatre, dans chacune des deux phases. Les généraux loyaux atteignent ce **quorum byzantin** sans @g3.',
      },
      short: {
        en: 'In PBFT, a general decides only after two quorums of matching votes.',
        fr: 'Avec PBFT, un général ne décide qu’après deux quorums de votes concordants.',
      },
      holds: [decide('attack', 'g1', 'g2', 'g4')],
    },
  ],
  limits: {
    en: 'Tolerating one liar takes four nodes, where three are enough for one crash, and every node sends messages to every other. If a third of the nodes or more are faulty, for example because they share a bug, nothing is guaranteed.',
    fr: 'Il faut quatre nœuds pour tolérer un menteur, contre trois pour un crash, et chaque nœud écrit à tous les autres. Si un tiers des nœuds ou plus sont défaillants, par exemple à cause d’un bug commun, plus rien n’est garanti.',
  },
}
