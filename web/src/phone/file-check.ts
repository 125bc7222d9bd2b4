/**
 * Checks that a file opens before the phone encrypts it, because the bank cannot see the file and
 * the court would reject it much later. The verdicts and messages match src/app/check_upload_can_be_opened.c.
 */
import { contentTypeOf, readLeadingBytes } from '../common/content-type'
import { checkJpegIntegrity, checkPngIntegrity } from './picture-check'

const SENTENCES = {
  opens: '',
  broken: '文件不完整或已损坏，无法打开：请重新下载或导出，也可以改用截图或照片',
  locked:
    '该 PDF 需要密码才能打开：请输入密码打开后，另存或打印为不带密码的 PDF，也可以改用截图或照片',
  pageless: '该 PDF 已损坏或没有页面：请重新下载或导出，也可以改用截图或照片',
  tooHeavy: '文件的像素过多或内容过于复杂，无法打开：请降低分辨率后重新保存，也可以改用截图或照片',
}
export type FileCheckVerdict = keyof typeof SENTENCES
const PDF_MS_MAX = 60_000

/** Checks a PDF in a worker, which can be stopped on a timeout and loads the library on demand. */
const checkPdfInWorker = (bytes: Uint8Array): Promise<FileCheckVerdict> => {
  const worker = new Worker(new URL('./pdf-check.ts', import.meta.url))
  let timer = 0
  return new Promise<FileCheckVerdict>((resolve, reject) => {
    worker.onerror = reject
    worker.onmessage = ({ data }: MessageEvent<FileCheckVerdict | 'started'>) => {
      if (data === 'started') timer = window.setTimeout(() => resolve('tooHeavy'), PDF_MS_MAX)
      else resolve(data)
    }
    worker.postMessage(bytes, [bytes.buffer])
  }).finally(() => {
    clearTimeout(timer)
    worker.terminate()
  })
}

const CHECKS: Record<string, (bytes: Uint8Array) => FileCheckVerdict | Promise<FileCheckVerdict>> =
  {
    'image/jpeg': checkJpegIntegrity,
    'image/png': checkPngIntegrity,
    'application/pdf': checkPdfInWorker,
  }

/** Says why the file does not open and what to do. Empty if it opens. */
export const whyFileCannotOpen = async (file: Blob): Promise<string> => {
  const check = CHECKS[contentTypeOf(await readLeadingBytes(file))]
  if (!check) return '只能留 JPG、PNG 照片和 PDF 文件。请把它打开，截一张图再留。'
  return SENTENCES[await check(new Uint8Array(await file.arrayBuffer()))]
}
