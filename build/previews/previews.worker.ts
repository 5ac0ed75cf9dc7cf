// Writes the page of every preview, and draws its picture as SVG.
import { parentPort, workerData } from 'node:worker_threads'
import theme from '../../src/view/theme.css?raw'
import { listPreviewFiles } from './previewFiles.ts'

parentPort?.postMessage(await listPreviewFiles(workerData, theme))
