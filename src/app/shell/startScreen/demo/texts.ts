// The texts of the start page's simulation. Their argument is a server's number.

const en = {
  label: 'Live simulation',
  crash: 'Crash a server',
  crashServer: (server: string) => `Crash Server ${server}`,
  skip: 'Skip ahead',
  play: 'Play the simulation',
  pause: 'Pause the simulation',
  phases: {
    healthy: (_: string) => 'A load balancer spreads requests over three servers.',
    crashed: (server: string) => `Server ${server} is down. The requests sent to it are lost.`,
    removed: (server: string) => `Server ${server} failed its health checks, so it gets no more requests.`,
    allDown: (_: string) => 'All three servers are down, so every request fails.',
    restarted: (server: string) => `Server ${server} has restarted, and must pass its health checks.`,
    recovered: (server: string) => `Server ${server} is back in rotation.`,
  },
}

const fr: typeof en = {
  label: 'Simulation en direct',
  crash: 'Faire planter un serveur',
  crashServer: (server) => `Faire planter le serveur ${server}`,
  skip: 'Passer à la suite',
  play: 'Lancer la simulation',
  pause: 'Mettre la simulation en pause',
  phases: {
    healthy: () => 'Un load balancer répartit les requêtes entre trois serveurs.',
    crashed: (server) => `Le serveur ${server} est en panne. Ses requêtes sont perdues.`,
    removed: (server) => `Le serveur ${server} a raté ses health checks\u202f: il ne reçoit plus de requêtes.`,
    allDown: () => 'Les trois serveurs sont en panne\u202f: toutes les requêtes échouent.',
    restarted: (server) => `Le serveur ${server} a redémarré et doit réussir ses health checks.`,
    recovered: (server) => `Le serveur ${server} reçoit de nouveau des requêtes.`,
  },
}

export const demoTexts = { en, fr }
