// A server that receives nothing deposes every leader, until Pre-Vote is turned on. Modelled on Cloudflare's outage of 2020.
import type { Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { ConsensusSettings } from '../../parameters.ts'
import { serverFields } from '../../protocol/fields.ts'
import { timers } from '../../protocol/trace.ts'
import { hasNoLeader, isLeader, leadersElected } from './measurements.ts'

const IDLE_CLUSTER = { clients: 1, requestRate: 0, jitter: 0, checkQuorum: false }

export const disruptiveServer: Walkthrough<ConsensusSettings> = {
  id: 'who-calls-elections',
  title: {
    en: 'Why does one server keep triggering elections?',
    fr: 'Pourquoi un serveur déclenche-t-il sans cesse des élections ?',
  },
  minutes: 4,
  run: {
    variant: 'raft',
    parameters: { ...IDLE_CLUSTER, preVote: false },
    untilMs: 3500,
    interventions: ['cut *->s5 from 1s'],
  },
  steps: [
    {
      id: 'stable-leader',
      fromMs: 800,
      until: 980,
      leadIn: {
        en: 'This cluster is healthy and idle. Watch the rings around the followers.',
        fr: 'Ce cluster est sain et au repos. Observez l’anneau qui entoure chaque follower.',
      },
      says: {
        en: '@s1 is the leader of **term** 1. It began its term by committing an empty **no-op entry**. It now sends regular **heartbeats**, so the followers have no reason to start an election.',
        fr: '@s1 est le leader du **mandat** 1. Il a commencé son mandat en validant une entrée vide, dite **entrée no-op**. Il envoie maintenant des **heartbeats** réguliers : les followers n’ont aucune raison de lancer une élection.',
      },
      short: {
        en: '@s1 is the leader, and its **heartbeats** keep the followers from starting an election.',
        fr: '@s1 est leader, et ses **heartbeats** évitent que les followers ne lancent une élection.',
      },
      nodes: ['s1'],
      hides: ['client'],
      shows: 'picture',
      holds: [isLeader('s1')],
    },
    {
      id: 'missed-heartbeats',
      until: 1180,
      leadIn: {
        en: 'The network is about to fail around @s5. Keep an eye on its ring.',
        fr: 'Une panne réseau va toucher @s5. Surveillez son anneau.',
      },
      says: {
        en: 'A network switch fails in one direction: @s5 can still send messages, but it receives none. Without heartbeats, @s5 assumes that the leader has crashed. It starts term {term} and requests votes.',
        fr: 'Un commutateur réseau tombe en panne dans un seul sens : @s5 peut encore émettre, mais il ne reçoit plus rien. Privé de heartbeats, @s5 croit le leader en panne. Il ouvre le mandat {term} et sollicite les votes.',
      },
      short: {
        en: '@s5 no longer receives heartbeats, so it starts an election for term 2.',
        fr: '@s5 ne reçoit plus de heartbeats : il lance une élection pour le mandat 2.',
      },
      numbers: ({ nodes }) => ({ term: Number(serverFields.of(nodes.s5).term) }),
      nodes: ['s5'],
      hides: ['client'],
      shows: 'picture',
      holds: [isLeader('s1'), (now) => now.nodes.s5?.state === 'candidate'],
      advice: {
        en: 'Let the audience argue that @s1 should remain the leader. Then ask how @s1 could tell this case from one in which a majority has really moved on to term 2.',
        fr: 'Laissez les étudiants expliquer pourquoi @s1 devrait rester leader. Demandez ensuite comment @s1 distinguerait ce cas de celui où une majorité est réellement passée au mandat 2.',
      },
      question: {
        premise: {
          en: 'Five servers run basic Raft, without Pre-Vote or CheckQuorum, and s1 is the leader of term 1. After a network fault, s5 can still send messages, but receives none. It times out, starts term {term} and requests votes.',
          fr: 'Cinq serveurs exécutent Raft dans sa version de base, sans Pre-Vote ni CheckQuorum, et s1 est le leader du mandat 1. Après une panne réseau, s5 peut encore émettre, mais ne reçoit plus rien. Son timeout expire : il ouvre le mandat {term} et sollicite les votes.',
        },
        asks: {
          en: '@s1 is healthy and still reaches three followers. What does it do when it receives a vote request for term 2?',
          fr: '@s1 fonctionne bien et communique toujours avec trois followers. Que fait-il en recevant une demande de vote pour le mandat 2 ?',
        },
        answers: [
          {
            says: { en: 'It steps down immediately', fr: 'Il cède aussitôt sa place' },
            why: {
              en: 'A server that sees a higher term always adopts it and becomes a follower. That is how Raft gets rid of outdated leaders.',
              fr: 'Un serveur qui voit un mandat plus élevé l’adopte toujours et redevient follower. C’est ainsi que Raft écarte les leaders dépassés.',
            },
            right: hasNoLeader,
          },
          {
            says: { en: 'It refuses, because it has a majority', fr: 'Il refuse, car il a la majorité' },
            why: {
              en: 'Basic Raft only compares term numbers. Term 2 is higher than term 1, so even a healthy leader must step down.',
              fr: 'Dans sa version de base, Raft ne compare que les numéros de mandat. Le mandat 2 l’emporte sur le 1 : même un leader sain doit se retirer.',
            },
            right: isLeader('s1'),
          },
          {
            says: { en: 'It stays in charge until @s5 has won', fr: 'Il reste en place jusqu’à la victoire de @s5' },
            why: {
              en: '@s1 moves to term 2 as soon as it hears of it, and it was only elected for term 1.',
              fr: '@s1 passe au mandat 2 dès qu’il en a connaissance, or il n’a été élu que pour le mandat 1.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'leader-steps-down',
      until: 1230,
      leadIn: {
        en: 'The vote requests are on their way. Watch @s1 and its crown.',
        fr: 'Les demandes de vote sont en route. Surveillez @s1 et sa couronne.',
      },
      says: {
        en: '@s1 sees the higher term and steps down. The servers even vote for @s5, but their votes are lost, so @s5 cannot win. The cluster now has no leader and cannot commit any writes.',
        fr: '@s1 voit un mandat plus élevé et cède sa place. Les serveurs votent même pour @s5, mais leurs votes se perdent : @s5 ne peut pas gagner. Le cluster n’a plus de leader et ne peut valider aucune écriture.',
      },
      short: {
        en: '@s1 steps down, but @s5 never receives its votes. There is no leader.',
        fr: '@s1 cède sa place, mais @s5 ne reçoit jamais les votes. Il n’y a plus de leader.',
      },
      nodes: ['s1', 's5'],
      hides: ['client'],
      shows: 'picture',
      holds: [hasNoLeader],
    },
    {
      id: 'repeated-elections',
      until: 2700,
      leadIn: {
        en: 'The fault remains. Follow the crown, and watch the term numbers.',
        fr: 'La panne persiste. Suivez la couronne, et surveillez les numéros de mandat.',
      },
      says: {
        en: 'The other servers elect a new leader, but @s5 times out again and deposes it with an even higher term. The cycle repeats. In under three seconds, the cluster has elected {leaders} leaders, and each has left a no-op entry in the log.',
        fr: 'Les autres serveurs élisent un nouveau leader, mais le timeout de @s5 expire de nouveau. @s5 ouvre un mandat plus élevé, ce qui oblige ce leader à céder sa place. Le cycle se répète. En moins de trois secondes, le cluster a élu {leaders} leaders, qui ont chacun laissé une entrée no-op dans le journal.',
      },
      short: {
        en: '@s5 keeps raising the term, and deposes one leader after another.',
        fr: '@s5 ouvre sans cesse de nouveaux mandats, et renverse les leaders les uns après les autres.',
      },
      numbers: (now) => ({ leaders: leadersElected(now) }),
      nodes: ['s5'],
      parts: ['elections'],
      hides: ['client'],
      shows: 'picture',
      holds: [(now) => leadersElected(now) >= 4],
      question: {
        premise: {
          en: 'In a Raft cluster of five servers, s5 can send messages but receives none. It keeps timing out and starting an election with a higher term, which deposes the leader each time.',
          fr: 'Dans un cluster Raft de cinq serveurs, s5 peut émettre, mais ne reçoit rien. Son timeout expire sans cesse, et il lance chaque fois une élection pour un mandat plus élevé, ce qui oblige le leader à céder sa place.',
        },
        asks: {
          en: 'The network cannot be repaired yet. What would stop the disruption?',
          fr: 'Le réseau ne peut pas encore être réparé. Comment mettre fin à ces perturbations ?',
        },
        answers: [
          {
            says: { en: 'The leader sends heartbeats more often', fr: 'Le leader envoie ses heartbeats plus souvent' },
            why: {
              en: '@s5 receives nothing, so it would miss those heartbeats too.',
              fr: '@s5 ne reçoit rien : ces heartbeats ne lui parviendraient pas davantage.',
            },
            right: false,
          },
          {
            says: {
              en: 'A server polls the others before each election',
              fr: 'Un serveur sonde les autres avant chaque élection',
            },
            why: {
              en: '@s5 would never get a positive reply, so it would never raise its term.',
              fr: '@s5 ne recevrait jamais de réponse favorable, et n’ouvrirait donc jamais de nouveau mandat.',
            },
            right: true,
          },
          {
            says: {
              en: 'A server waits longer after each lost election',
              fr: 'Un serveur attend plus longtemps après chaque élection perdue',
            },
            why: {
              en: '@s5 would time out less often, but it would still depose the leader each time.',
              fr: 'Le timeout de @s5 expirerait moins souvent, mais le leader serait quand même renversé à chaque fois.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'pre-vote',
      run: { parameters: IDLE_CLUSTER },
      fromMs: 980,
      until: (now) => now.t > 2_500_000 && timers.running(now.nodes.s5, 'electionTimeout')?.set === now.t,
      leadIn: {
        en: 'Here is the same fault, with one new rule. Watch the term of @s5.',
        fr: 'Voici la même panne, avec une règle en plus. Surveillez le mandat de @s5.',
      },
      says: {
        en: 'Let’s replay the fault with **Pre-Vote**. Before it starts a new term, @s5 becomes a pre-candidate and asks whether the others would vote for it. It needs a yes from a **quorum**, but no reply reaches it. Every server stays in term 1, and @s1 remains the leader.',
        fr: 'Rejouons la panne avec **Pre-Vote**. Avant d’ouvrir un mandat, @s5 devient précandidat et demande aux autres s’ils voteraient pour lui. Il lui faut l’accord d’un **quorum**, qu’il n’obtient jamais. Tous les serveurs restent au mandat 1, et @s1 reste leader.',
      },
      short: {
        en: 'With **Pre-Vote**, @s5 never starts a new term, so @s1 remains the leader.',
        fr: 'Avec **Pre-Vote**, @s5 n’ouvre jamais de nouveau mandat, et @s1 reste leader.',
      },
      nodes: ['s5', 's1'],
      parts: ['elections'],
      hides: ['client'],
      shows: 'picture',
      holds: [(now) => leadersElected(now) === 1],
    },
  ],
  limits: {
    en: 'Pre-Vote protects a healthy leader from a faulty follower. But the leader itself may be the server that receives nothing. It then commits no writes, while its heartbeats still prevent an election. **CheckQuorum** handles that case: a leader steps down when a quorum stops replying.',
    fr: 'Pre-Vote protège un leader sain contre un follower défaillant. Mais c’est parfois le leader lui-même qui ne reçoit plus rien. Il ne valide alors aucune écriture, et ses heartbeats empêchent toute élection. **CheckQuorum** traite ce cas : un leader se retire dès qu’il n’obtient plus de réponse d’un quorum.',
  },
}
