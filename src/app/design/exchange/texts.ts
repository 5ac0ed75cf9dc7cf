// The texts of importing and exporting a design.

const en = {
  import: 'Import',
  title: 'Import a design',
  source: 'Paste a Mermaid flowchart, a docker-compose.yml or a design in JSON or YAML',
  example: 'flowchart LR\n  Users --> API --> DB[(Orders)]',
  tooLarge: 'This file is too large to import. The limit is 1 MB.',
  flowchart: 'Flowchart',
  flowchartAt: (position: number, count: number, line: number) => `Flowchart ${position} of ${count}, at line ${line}`,
  components: 'Components',
  summary: (components: number, skipped: number) => `Components: ${components}. Skipped: ${skipped}.`,
  kindOf: (name: string) => `Kind of ${name}`,
  keep: 'Keep anyway',
  keepOne: (name: string) => `Keep ${name}`,
  guesses: 'Traffic, capacities and timings are guesses. Each is marked with ≈ until you edit or confirm it.',
  open: 'Open the design',

  export: 'Export',
  saveJson: 'Save the design (JSON)',
  savePicture: (format: string) => `Save as an image (${format})`,
  saveMermaid: 'Save as a Mermaid flowchart',
  copyMermaid: 'Copy as a Mermaid flowchart',
  copied: 'Copied.',
  notCopied: 'The flowchart could not be copied. Save it as a file instead.',
  design: 'Design without this run’s faults',
  commandHelp: (fileName: string) =>
    `To test it from a terminal, save it in a folder where Faultline is installed, and run \`npx faultline weak-points ${fileName}\` there.`,
}

const fr: typeof en = {
  import: 'Importer',
  title: 'Importer une architecture',
  source: 'Collez un diagramme Mermaid, un docker-compose.yml ou une architecture en JSON ou en YAML',
  example: 'flowchart LR\n  Utilisateurs --> API --> DB[(Commandes)]',
  tooLarge: 'Ce fichier est trop volumineux pour être importé. La limite est de 1 Mo.',
  flowchart: 'Diagramme',
  flowchartAt: (position, count, line) => `Diagramme ${position} sur ${count}, à la ligne ${line}`,
  components: 'Composants',
  summary: (components, skipped) => `Composants : ${components}. Éléments ignorés : ${skipped}.`,
  kindOf: (name) => `Type de « ${name} »`,
  keep: 'Conserver quand même',
  keepOne: (name) => `Conserver « ${name} »`,
  guesses:
    'Le trafic, les capacités et les durées sont des valeurs supposées. Chacune porte le signe ≈ tant que vous ne l’avez pas modifiée ou confirmée.',
  open: 'Ouvrir l’architecture',

  export: 'Exporter',
  saveJson: 'Enregistrer l’architecture (JSON)',
  savePicture: (format) => `Enregistrer l’image (${format})`,
  saveMermaid: 'Enregistrer le diagramme Mermaid',
  copyMermaid: 'Copier le diagramme Mermaid',
  copied: 'Copié.',
  notCopied: 'Impossible de copier le diagramme. Enregistrez-le plutôt dans un fichier.',
  design: 'Architecture, sans les pannes de cette exécution',
  commandHelp: (fileName) =>
    `Pour la tester dans un terminal, enregistrez-la dans un dossier où Faultline est installé, et lancez-y \`npx faultline weak-points ${fileName}\`.`,
}

export const exchangeTexts = { en, fr }
