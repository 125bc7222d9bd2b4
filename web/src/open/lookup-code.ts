/** Returns what /open/api/entries takes, from a QR code's text or from what somebody typed. The
 * host of an address is ignored, so a forged code cannot send the lookup elsewhere. */
export const lookupCodeOf = (text: string): string | undefined => {
  const typed = text.normalize('NFKC').replace(/\s/g, '')
  // A certificate without an address has GZ1:origin:index:fingerprint:id.
  const code = (typed.startsWith('GZ1:') ? typed.split(':').at(-2) : typed.split('#').pop()) ?? ''
  if (/^[0-9a-f]{64}$/i.test(code)) return code.toLowerCase()
  if (/^[\w-]{43}$/.test(code)) return code
  // Base32 has no 0, 1 or 8, so these are misread letters.
  const letters = code
    .toUpperCase()
    .replace(/[-–—]/g, '')
    .replace(/0/g, 'O')
    .replace(/1/g, 'I')
    .replace(/8/g, 'B')
  return /^([A-Z2-7]{16}|[A-Z2-7]{52})$/.test(letters) ? letters : undefined
}
