const en = {
  title: 'My designs',
  untitled: 'Untitled design',
  challenge: 'Challenge',
  duplicate: (name: string) => `Duplicate “${name}”`,
  delete: (name: string) => `Delete “${name}”`,
  deleted: (name: string) => `Deleted “${name}”.`,
  undo: 'Undo',
  notSaved: 'Not saved: storage is full or unavailable',
  unreadable: 'Some saved designs are damaged, or need a newer version of Faultline. They have not been deleted.',
  storageRefused:
    'This design could not be saved, because the browser’s storage is full or unavailable. Use Share to keep it as a link or a file.',
  changedElsewhere:
    'Another version of this design has been saved, perhaps in another tab. Both are kept in My designs.',
  savedAsCopy:
    'Your edit was saved as a copy. The design that you saved before is unchanged, and both are in My designs.',
}

const fr: typeof en = {
  title: 'Mes architectures',
  untitled: 'Architecture sans titre',
  challenge: 'Défi',
  duplicate: (name) => `Dupliquer «\u202f${name}\u202f»`,
  delete: (name) => `Supprimer «\u202f${name}\u202f»`,
  deleted: (name) => `Architecture «\u202f${name}\u202f» supprimée.`,
  undo: 'Annuler',
  notSaved: 'Non enregistrée\u202f: stockage plein ou indisponible',
  unreadable:
    'Certaines architectures sont endommagées ou demandent une version plus récente de Faultline. Elles n’ont pas été supprimées.',
  storageRefused:
    'Impossible d’enregistrer cette architecture\u202f: le stockage du navigateur est plein ou indisponible. Utilisez Partager pour la conserver sous forme de lien ou de fichier.',
  changedElsewhere:
    'Une autre version de cette architecture a été enregistrée, peut-être dans un autre onglet. Les deux sont conservées dans Mes architectures.',
  savedAsCopy:
    'Votre modification a été enregistrée dans une copie. L’architecture précédente reste inchangée, et les deux figurent dans Mes architectures.',
}

export const savedTexts = { en, fr }
