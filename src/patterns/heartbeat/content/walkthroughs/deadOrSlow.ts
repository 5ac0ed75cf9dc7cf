// A story about detecting a crash, three causes of false positives, and a remedy for each.
import { type RunInstant, secondsSince, type Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { shownFor } from '../../claims/fields.ts'
import type { HeartbeatSettings } from '../../parameters.ts'
import { detectorFields } from '../../protocol/detector.ts'
import { SLOW_LINK } from '../situations.ts'

const isDeclaredDead =
  (id: string) =>
  ({ nodes }: RunInstant) =>
    detectorFields.of(nodes.n1).dead?.includes(id) ?? false

const silenceSeconds = (now: RunInstant, id: string) => secondsSince(shownFor(now.nodes.n1, 'since', id) ?? 0, now)
const timeoutSeconds = (now: RunInstant, id: string) =>
  Math.round((shownFor(now.nodes.n1, 'patience', id) ?? 0) / 100) / 10

/** Heartbeats travel slowly enough to be followed. */
const VISIBLE = { latency: 400, jitter: 0 }
const CRASH_MS = 7500
const MONITOR_PAUSE = ['pause n1 from 4200ms to 9200ms']

export const deadOrSlow: Walkthrough<HeartbeatSettings> = {
  id: 'dead-or-only-slow',
  title: { en: 'Has the server crashed, or is it just slow?', fr: 'Le serveur est-il en panne, ou simplement lent ?' },
  minutes: 5,
  run: { variant: 'fixed', parameters: VISIBLE, untilMs: 12_000, interventions: [`crash n2 at ${CRASH_MS}ms`] },
  shows: 'picture',
  steps: [
    {
      id: 'heartbeats',
      fromMs: 3950,
      until: 7450,
      speed: 0.5,
      leadIn: {
        en: 'Follow a green dot from a server to the monitor, and see what it does there.',
        fr: 'Suivez un point vert d’un serveur jusqu’au moniteur, et observez son effet.',
      },
      says: {
        en: 'Once per second, each server sends the monitor a **heartbeat**, a short message that means “I’m alive”. The monitor is a **failure detector**: its job is to notice when a server stops working. It keeps one gauge per server, which drains until the next heartbeat refills it.',
        fr: 'Une fois par seconde, chaque serveur envoie au moniteur un **heartbeat**, un court message qui signifie « je suis vivant ». Le moniteur est un **détecteur de pannes** : il doit repérer les serveurs qui ne fonctionnent plus. Il tient une jauge par serveur, qui se vide jusqu’à ce que le heartbeat suivant la remplisse.',
      },
      short: {
        en: 'Each server sends the monitor one **heartbeat** per second.',
        fr: 'Chaque serveur envoie au moniteur un **heartbeat** par seconde.',
      },
      question: {
        premise: {
          en: 'Each server sends a monitor one heartbeat per second. For each server, the monitor has a gauge that shows what is left of its timeout, and that every heartbeat refills. A heartbeat from @n2 has just arrived.',
          fr: 'Chaque serveur envoie à un moniteur un heartbeat par seconde. Pour chacun, le moniteur tient une jauge, qui montre ce qu’il reste de son timeout et que chaque heartbeat remplit. Un heartbeat de @n2 vient d’arriver.',
        },
        asks: {
          en: 'A full gauge lasts 2 s, and @n2 is about to crash. When will the monitor declare it dead?',
          fr: 'Une jauge pleine dure 2 s, et @n2 va planter. Quand le moniteur le déclarera-t-il mort ?',
        },
        answers: [
          {
            says: { en: 'Almost immediately', fr: 'Presque immédiatement' },
            why: {
              en: 'A crash comes without warning, and neither the server nor the network reports it.',
              fr: 'Un crash survient sans prévenir, et ni le serveur ni le réseau ne le signalent.',
            },
            right: (now) => secondsSince(CRASH_MS, now) < 0.5,
          },
          {
            says: { en: 'About 1 s later', fr: 'Environ 1 s plus tard' },
            why: {
              en: 'That is when the next heartbeat is due. But it could simply be late, so the monitor waits longer.',
              fr: 'C’est à ce moment que le heartbeat suivant est attendu. Mais il pourrait n’être qu’en retard : le moniteur patiente donc davantage.',
            },
            right: (now) => Math.round(secondsSince(CRASH_MS, now)) === 1,
          },
          {
            says: { en: 'About 2 s later', fr: 'Environ 2 s plus tard' },
            why: {
              en: 'Silence is the only evidence that the monitor ever gets. It waits until the gauge is empty.',
              fr: 'Le silence est le seul indice dont dispose le moniteur. Il attend que la jauge soit vide.',
            },
            right: (now) => Math.round(secondsSince(CRASH_MS, now)) === 2,
          },
        ],
      },
    },
    {
      id: 'timeout',
      until: isDeclaredDead('n2'),
      speed: 0.4,
      leadIn: {
        en: '@n2 is about to crash. Keep an eye on its gauge.',
        fr: '@n2 va planter. Surveillez sa jauge.',
      },
      says: {
        en: '@n2 has crashed, and its last heartbeat is now {silence} s old. The gauge is empty, which means that the monitor’s **timeout** has expired, so it declares the server dead. The delay between the crash and this verdict is the **detection time**, here {detection} s.',
        fr: '@n2 a planté, et son dernier heartbeat remonte à {silence} s. La jauge est vide : le **timeout** a expiré, et le moniteur déclare le serveur mort. Le délai entre le crash et ce verdict est le **temps de détection**, ici {detection} s.',
      },
      short: {
        en: '@n2 is silent for longer than the **timeout**, so it is declared dead.',
        fr: 'Le silence de @n2 dépasse le **timeout** : il est déclaré mort.',
      },
      numbers: (now) => ({ silence: silenceSeconds(now, 'n2'), detection: secondsSince(CRASH_MS, now) }),
      question: {
        premise: {
          en: 'Each server sends a monitor one heartbeat per second. The monitor’s timeout is 2 s, counted from the last heartbeat that it received. In a first run, it detected a crash. In the next, a delay will begin suddenly, after several punctual heartbeats.',
          fr: 'Chaque serveur envoie à un moniteur un heartbeat par seconde. Le timeout du moniteur est de 2 s, comptées depuis le dernier heartbeat reçu. Dans une première exécution, il a détecté un crash. Dans la suivante, un retard apparaîtra d’un coup, après plusieurs heartbeats ponctuels.',
        },
        asks: {
          en: 'Let’s start again. This time no server crashes, but the network delays the heartbeats of @n3 by an extra 1.2 s. None is lost. What will the monitor do?',
          fr: 'Recommençons. Cette fois, aucun serveur ne plante, mais le réseau retarde de 1,2 s les heartbeats de @n3. Aucun n’est perdu. Que fera le moniteur ?',
        },
        answers: [
          {
            says: { en: 'Declare the server dead', fr: 'Déclarer le serveur mort' },
            why: {
              en: 'The delay adds to the usual second between heartbeats. That makes 2.2 s of silence, which looks exactly like a crash.',
              fr: 'Le retard s’ajoute à la seconde qui sépare deux heartbeats. Cela fait 2,2 s de silence, que rien ne distingue d’un crash.',
            },
            right: isDeclaredDead('n3'),
          },
          {
            says: { en: 'Report a slow network', fr: 'Signaler un réseau lent' },
            why: {
              en: 'The monitor can’t see messages that are still on their way. It only sees the silence.',
              fr: 'Le moniteur ne voit pas les messages encore en route. Il ne constate que le silence.',
            },
            right: false,
          },
          {
            says: { en: 'Keep trusting the server', fr: 'Continuer à lui faire confiance' },
            why: {
              en: 'The delay is shorter than the timeout, but the gauge is already half empty when a heartbeat is due.',
              fr: 'Le retard est plus court que le timeout, mais la jauge est déjà à moitié vide quand le heartbeat est attendu.',
            },
            right: (now) => !isDeclaredDead('n3')(now),
          },
        ],
      },
    },
    {
      id: 'false-positive',
      run: { interventions: ['delay +1200ms on n3->n1 from 6500ms to 8500ms'] },
      fromMs: 5950,
      until: isDeclaredDead('n3'),
      speed: 0.35,
      leadIn: {
        en: 'Watch the heartbeats of @n3, and its gauge.',
        fr: 'Regardez les heartbeats de @n3, ainsi que sa jauge.',
      },
      says: {
        en: '@n3 is running, and its heartbeats are on their way. But the timeout expires before they arrive, so the monitor declares it dead. This mistake is called a **false positive**.',
        fr: '@n3 fonctionne, et ses heartbeats sont en route. Mais le timeout expire avant leur arrivée, si bien que le moniteur le déclare mort. Cette erreur s’appelle un **faux positif**.',
      },
      short: {
        en: '@n3 is running, but is declared dead. This is a **false positive**.',
        fr: '@n3 fonctionne, mais il est déclaré mort : c’est un **faux positif**.',
      },
      holds: [(now) => now.claims.accuracy?.verdict === 'violated'],
      question: {
        premise: {
          en: 'Each server sends a monitor one heartbeat per second, and the monitor’s timeout is 2 s. The network delayed the heartbeats of @n3, so the monitor declared it dead although it was running.',
          fr: 'Chaque serveur envoie à un moniteur un heartbeat par seconde, et le timeout du moniteur est de 2 s. Le réseau a retardé les heartbeats de @n3 : le moniteur l’a donc déclaré mort alors qu’il fonctionnait.',
        },
        asks: {
          en: 'A timeout of 5 s would have avoided this mistake. What would it cost?',
          fr: 'Un timeout de 5 s aurait évité cette erreur. Quel en serait le prix ?',
        },
        answers: [
          {
            says: { en: 'More heartbeats would be sent', fr: 'Il faudrait plus de heartbeats' },
            why: {
              en: 'The servers send one heartbeat per second, however long the monitor is willing to wait.',
              fr: 'Les serveurs envoient un heartbeat par seconde, quelle que soit la durée d’attente du moniteur.',
            },
            right: false,
          },
          {
            says: { en: 'Crashes would be noticed later', fr: 'Les crashs seraient repérés plus tard' },
            why: {
              en: 'A shorter timeout causes more false positives, and a longer one detects crashes later. No value avoids both.',
              fr: 'Un timeout plus court multiplie les faux positifs, et un timeout plus long retarde la détection. Aucune valeur n’évite les deux.',
            },
            right: true,
          },
          {
            says: {
              en: 'A server that stays down could be missed',
              fr: 'Un serveur arrêté pourrait passer inaperçu',
            },
            why: {
              en: 'A server that stays down stays silent, so any timeout expires in the end.',
              fr: 'Un serveur qui reste en panne reste silencieux : n’importe quel timeout finit par expirer.',
            },
            right: false,
          },
        ],
      },
      advice: {
        en: 'Let the audience propose a timeout. For each proposal, ask how soon a crash is detected, and whether the slow server is declared dead.',
        fr: 'Laissez la salle proposer un timeout. Pour chaque proposition, demandez en combien de temps un crash est détecté, et si le serveur lent est déclaré mort.',
      },
    },
    {
      id: 'phi-accrual',
      run: { variant: 'phiAccrual', untilMs: 18_000, interventions: [...SLOW_LINK, 'crash n2 at 14500ms'] },
      twin: { variant: 'fixed' },
      fromMs: 11_950,
      until: isDeclaredDead('n2'),
      speed: 0.45,
      leadIn: {
        en: 'Two detectors watch the same servers. @n3 is often late, and @n2 will crash. Compare the gauges.',
        fr: 'Deux détecteurs surveillent les mêmes serveurs. @n3 est souvent en retard, et @n2 va planter. Comparez les jauges.',
      },
      says: {
        en: 'A **phi accrual** detector learns a timeout for each server from its past heartbeats. @n3 is often late, so its timeout is {slow} s, which avoids false positives. @n2 was always on time, so its timeout is only {regular} s. When @n2 crashes, phi accrual notices sooner than a fixed timeout would.',
        fr: 'Un détecteur **phi accrual** apprend un timeout pour chaque serveur, d’après ses heartbeats passés. @n3 est souvent en retard : son timeout est de {slow} s, ce qui évite les faux positifs. @n2 était toujours ponctuel : son timeout n’est que de {regular} s. Le crash de ce serveur est donc détecté plus tôt qu’avec le timeout fixe.',
      },
      short: {
        en: '**Phi accrual** learns a short timeout for @n2 and a long one for @n3.',
        fr: '**Phi accrual** apprend un timeout court pour @n2 et un long pour @n3.',
      },
      numbers: (now) => ({ regular: timeoutSeconds(now, 'n2'), slow: timeoutSeconds(now, 'n3') }),
      holds: [
        (now) => now.metrics.falseSuspicions === 0,
        (now) => now.twin !== undefined && !isDeclaredDead('n2')(now.twin),
      ],
      question: {
        premise: {
          en: 'Three servers each send a monitor one heartbeat per second. We have tried timeouts of 2 s and 5 s. A server’s timeout restarts when the monitor reads its heartbeat. The monitor cannot detect its own pauses.',
          fr: 'Trois serveurs envoient chacun à un moniteur un heartbeat par seconde. Nous avons essayé des timeouts de 2 s et de 5 s. Celui d’un serveur repart quand le moniteur lit son heartbeat. Le moniteur ne sait pas détecter ses propres pauses.',
        },
        asks: {
          en: 'Back to the 2 s timeout. The monitor itself freezes for 5 s, while all the heartbeats keep arriving. When it resumes, it handles its timers first. Which servers will it declare dead?',
          fr: 'Revenons au timeout de 2 s. C’est le moniteur qui se fige pendant 5 s, et tous les heartbeats continuent d’arriver. À la reprise, il traite d’abord ses temporisateurs. Quels serveurs déclarera-t-il morts ?',
        },
        answers: [
          {
            says: { en: 'None of them', fr: 'Aucun' },
            why: {
              en: 'The heartbeats have arrived, but the monitor checks its timeouts before it reads them.',
              fr: 'Les heartbeats sont bien arrivés, mais le moniteur vérifie ses timeouts avant de les lire.',
            },
            right: (now) => now.metrics.falseSuspicions === 0,
          },
          {
            says: { en: 'Only the first one', fr: 'Seulement le premier' },
            why: {
              en: 'The monitor checks all its timeouts in one go, and does not find it odd that they have all expired.',
              fr: 'Le moniteur vérifie tous ses timeouts d’un coup, sans s’étonner qu’ils aient tous expiré.',
            },
            right: (now) => now.metrics.falseSuspicions === 1,
          },
          {
            says: { en: 'All three', fr: 'Les trois' },
            why: {
              en: 'The last heartbeat that it read from each server is more than 5 s old.',
              fr: 'Le dernier heartbeat qu’il a lu de chaque serveur date de plus de 5 s.',
            },
            right: (now) => now.metrics.falseSuspicions === 3,
          },
        ],
      },
      advice: {
        en: 'Ask which is more likely: that three servers fail at the same moment, or that something is wrong with the one machine that reports them.',
        fr: 'Demandez ce qui est le plus probable : que trois serveurs tombent en panne au même instant, ou que la seule machine qui les surveille ait un problème.',
      },
    },
    {
      id: 'monitor-pause',
      run: { parameters: { ...VISIBLE, doubtsItself: false }, interventions: MONITOR_PAUSE },
      fromMs: 2950,
      until: (now) => now.metrics.falseSuspicions === 3,
      speed: 0.7,
      leadIn: {
        en: 'The monitor is about to freeze. Watch where the heartbeats end up.',
        fr: 'Le moniteur va se figer. Regardez ce que deviennent les heartbeats.',
      },
      says: {
        en: 'The monitor froze for 5 s. This can happen during a **GC pause**, when the garbage collector stops a program to free memory. The heartbeats piled up unread. On resuming, the monitor finds that every timeout has expired, and declares all three healthy servers dead.',
        fr: 'Le moniteur s’est figé 5 s, comme un programme peut le faire pendant une **pause du ramasse-miettes**. Les heartbeats se sont accumulés sans être lus. À la reprise, le moniteur constate que tous les timeouts ont expiré, et déclare morts les trois serveurs, pourtant sains.',
      },
      short: {
        en: 'After its own 5 s pause, the monitor declares all three healthy servers dead.',
        fr: 'Après 5 s de pause, le moniteur déclare morts les trois serveurs, pourtant sains.',
      },
    },
    {
      id: 'pause-detected',
      run: { interventions: MONITOR_PAUSE },
      fromMs: 3950,
      until: 9700,
      speed: 0.7,
      leadIn: {
        en: 'Here is the same pause, with a more careful monitor. Watch the gauges.',
        fr: 'Voici la même pause, avec un moniteur plus prudent. Surveillez les jauges.',
      },
      says: {
        en: 'This monitor has local pause detection. On resuming, it sees that its clock has jumped by 5 s since its last check, so it knows that it was frozen. It doesn’t count that time as silence, and there are no false positives.',
        fr: 'Ce moniteur détecte ses pauses locales. À la reprise, il voit que son horloge a avancé de 5 s depuis sa dernière vérification : il sait donc qu’il était figé. Il ne compte pas ce temps comme un silence, et il n’y a aucun faux positif.',
      },
      short: {
        en: 'The monitor detects its own pause, and doesn’t count that time as silence.',
        fr: 'Le moniteur détecte sa propre pause, et ne compte pas ce temps comme un silence.',
      },
      holds: [(now) => now.metrics.falseSuspicions === 0],
    },
    {
      id: 'indirect-probes',
      run: {
        variant: 'swim',
        parameters: { latency: 140, jitter: 0, suspicion: 1000 },
        interventions: ['cut n1--n3 from 4500ms to 12s'],
      },
      twin: { parameters: { othersAsk: false } },
      fromMs: 4950,
      until: 7520,
      speed: 0.23,
      leadIn: {
        en: 'These monitors ping the servers, but the link to @n3 is cut. Follow the messages marked B.',
        fr: 'Ces moniteurs envoient des pings aux serveurs, mais le lien vers @n3 est coupé. Suivez les messages marqués B.',
      },
      says: {
        en: 'The link to @n3 is cut. In the **SWIM** protocol, the monitor pings each server and waits for a reply. If none comes, it asks other servers to ping on its behalf. These **indirect probes** show that @n3 is alive. Without them, the cut causes a false positive.',
        fr: 'Le lien vers @n3 est coupé. Avec le protocole **SWIM**, le moniteur envoie un ping à chaque serveur. Faute de réponse, il demande aux autres serveurs d’essayer à sa place. Ce **sondage indirect** montre que @n3 est vivant. Sans sondage indirect, la coupure provoque un faux positif.',
      },
      short: {
        en: 'With **indirect probes**, one cut link doesn’t cause a false positive.',
        fr: 'Grâce au **sondage indirect**, un lien coupé ne provoque pas de faux positif.',
      },
      holds: [(now) => !isDeclaredDead('n3')(now), (now) => now.twin !== undefined && isDeclaredDead('n3')(now.twin)],
    },
  ],
  limits: {
    en: 'No failure detector can be both fast and always right, because a slow server looks just like a dead one. These techniques only make false positives rarer. The rest of the system must still cope with a server that was declared dead and then comes back.',
    fr: 'Aucun détecteur de pannes ne peut être à la fois rapide et infaillible, car rien ne distingue un serveur lent d’un serveur mort. Ces techniques rendent seulement les faux positifs plus rares. Le reste du système doit donc tolérer le retour d’un serveur déclaré mort.',
  },
}
