import { prepareZXingModule, readBarcodes } from 'zxing-wasm/reader'
import wasmUrl from 'zxing-wasm/reader/zxing_reader.wasm?url'
import { lookupCodeOf } from './lookup-code'

prepareZXingModule({ overrides: { locateFile: () => wasmUrl } })

/** Lengths of the picture's longer side. Whether a blurred code is read depends on its scale. */
const SIDES_PX = [2400, 4000, 3200, 1600]

/** Reads the lookup code from a photograph, on this device. */
export const readLookupCode = async (photo: File): Promise<string | undefined> => {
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
    const code = found.map(({ text }) => lookupCodeOf(text)).find(Boolean)
    if (code) return code
  }
  return undefined
}
