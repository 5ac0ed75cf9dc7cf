// The texts of the form that adjusts a fault.
const en = {
  amounts: {
    share: 'Probability',
    slowdown: 'Slowdown factor',
    traffic: 'Traffic factor',
    delay: 'Extra delay',
    offset: 'Clock offset',
    rate: 'Clock rate',
  },
  help: {
    offset: 'A negative offset sets the clock back.',
    rate: 'At 2 the clock runs twice as fast, and at 0.5 half as fast.',
    duration: 'Leave it empty for a fault that does not end.',
  },
  link: 'Links',
  start: 'Start',
  duration: 'Duration',
  apply: 'Apply',
  breaksOrder: 'This would put the node’s crashes and restarts out of order. Move the other one first.',
  isFixed: 'This is part of the challenge, so it cannot be changed.',
}

const fr: typeof en = {
  amounts: {
    share: 'Probabilité',
    slowdown: 'Facteur de ralentissement',
    traffic: 'Facteur de trafic',
    delay: 'Retard ajouté',
    offset: 'Décalage de l’horloge',
    rate: 'Vitesse de l’horloge',
  },
  help: {
    offset: 'Un décalage négatif retarde l’horloge.',
    rate: 'À 2, l’horloge va deux fois plus vite, et à 0,5 deux fois moins vite.',
    duration: 'Laissez ce champ vide pour une panne sans fin.',
  },
  link: 'Liens',
  start: 'Début',
  duration: 'Durée',
  apply: 'Appliquer',
  breaksOrder: 'Les crashs et les redémarrages du nœud ne seraient plus dans l’ordre. Déplacez d’abord l’autre action.',
  isFixed: 'Cet élément fait partie du défi et ne peut pas être modifié.',
}

export const adjustTexts = { en, fr }
