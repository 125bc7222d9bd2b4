/**
 * Extracts the lookup code for /open/api/entries from a QR code's text or from typed text. The host
 * of a URL is ignored, so a forged QR code cannot send the lookup elsewhere.
 */
export const parseLookupCode = (text: string): string | undefined => {
  const typed = text.normalize('NFKC').replace(/\s/g, '')
  // A certificate's QR code without a URL reads GZ1:origin:index:fingerprint:id.
  const code = (typed.startsWith('GZ1:') ? typed.split(':').at(-2) : typed.split('#').pop()) ?? ''
  if (/^[0-9a-f]{64}$/i.test(code)) return code.toLowerCase()
  if (/^[\w-]{43}$/.test(code)) return code
  // Base32 has no digits 0, 1 or 8, so treat them as the misread letters O, I and B.
  const letters = code
    .toUpperCase()
    .replace(/[-–—]/g, '')
    .replace(/0/g, 'O')
    .replace(/1/g, 'I')
    .replace(/8/g, 'B')
  return /^([A-Z2-7]{16}|[A-Z2-7]{52})$/.test(letters) ? letters : undefined
}
