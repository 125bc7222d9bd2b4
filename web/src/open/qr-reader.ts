import { prepareZXingModule, readBarcodes } from 'zxing-wasm/reader'
import wasmUrl from 'zxing-wasm/reader/zxing_reader.wasm?url'
import { parseLookupCode } from './fingerprint-lookup-code'

prepareZXingModule({ overrides: { locateFile: () => wasmUrl } })

/**
 * The sizes, in pixels of the longer side, to which the photograph is scaled in turn. A blurred QR
 * code may be readable at one scale only.
 */
const SIDES_PX = [2400, 4000, 3200, 1600]

/** Reads the lookup code from a photograph, on this device. */
export const readQrLookupCode = async (photo: File): Promise<string | undefined> => {
  const image = new Image()
  image.src = URL.createObjectURL(photo)
  await image.decode().finally(() => URL.revokeObjectURL(image.src))
  const canvas = document.createElement('canvas')
  for (const side of SIDES_PX) {
    const scale = side / Math.max(image.width, image.height)
    const width = (canvas.width = Math.ceil(image.width * scale))
    const height = (canvas.height = Math.ceil(image.height * scale))
    const context = canvas.getContext('2d')!
    context.drawImage(image, 0, 0, width, height)
    const found = await readBarcodes(context.getImageData(0, 0, width, height), {
      formats: ['QRCode'],
    })
    const code = found.map(({ text }) => parseLookupCode(text)).find(Boolean)
    if (code) return code
  }
  return undefined
}
