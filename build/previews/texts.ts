const en = {
  home: 'Break distributed systems',
  about:
    'Crash a server, cut the network, and see why it broke. Lessons, stories and labs, from circuit breakers to Raft.',
  lab: (pattern: string) => `Lab: ${pattern}`,
  story: (minutes: number) => `A ${minutes}-minute guided story.`,
  open: 'Open in Faultline',
}

const fr: typeof en = {
  home: 'Mettez les systèmes distribués à l’épreuve',
  about: 'Faites planter un serveur, coupez le réseau et comprenez la panne, du disjoncteur à Raft.',
  lab: (pattern) => `Labo\u00a0: ${pattern}`,
  story: (minutes) => `Une histoire guidée de ${minutes}\u00a0minutes.`,
  open: 'Ouvrir dans Faultline',
}

export const previewTexts = { en, fr }
