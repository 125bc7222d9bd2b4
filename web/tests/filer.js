// A filer at the courts' platform: the bank's own key, and suits made of one that it has filed.
import { createHash, randomBytes } from 'node:crypto'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { numberOf, sign } from './sm2.js'
import { FOLDER } from './world.js'

const { GUZHENG } = process.env
const BASE = 'https://court.example'
const port = Number(readFileSync(`${FOLDER}/base-port`, 'utf8')) + 5
const platform = `${FOLDER}/court-high/platform.yaml`

export const sm3 = (content) => createHash('sm3').update(content).digest('hex')

/** What `guzheng court …` answers. */
export const atDesk = (user, password, ...rest) =>
  JSON.parse(
    execFileSync(
      GUZHENG,
      ['court', ...rest, '--user', user, '--socket', `${FOLDER}/court-high/court.sock`],
      { input: `${password}\n`, maxBuffer: 1 << 26 },
    ),
  )

/** Somebody of this court, with a password that only the tests know. */
export const addStaff = (name, court, role, person) => {
  const password = randomBytes(12).toString('base64url')
  const about = ['--name', name, '--person', person, '--branch', court, '--role', role]
  execFileSync(
    GUZHENG,
    ['court', 'account', 'add', '--config', platform, ...about, '--by', 'test'],
    {
      input: `${password}\n`,
    },
  )
  return password
}

const ask = async (method, target, body, type) => {
  const key = numberOf(readFileSync(`${FOLDER}/bank/http.pem`, 'ascii'))
  const keyid = readFileSync(`${FOLDER}/bank/http.vkey`, 'utf8').split('+').slice(0, 2).join('+')
  const digest = `sm3=:${createHash('sm3').update(body).digest('base64')}:`
  const parts = {
    '@method': method,
    '@target-uri': BASE + target,
    'content-digest': digest,
    'content-type': type,
  }
  const names = Object.keys(parts).map((name) => `"${name}"`)
  const params =
    `(${names.join(' ')});created=${Math.floor(Date.now() / 1000)}` +
    `;nonce="${randomBytes(12).toString('hex')}";keyid="${keyid}"`
  const text = Object.entries(parts).map(([name, value]) => `"${name}": ${value}\n`)
  const signature = sign(key, Buffer.from(`${text.join('')}"@signature-params": ${params}`))
  const answer = await fetch(`http://127.0.0.1:${port}${target}`, {
    method,
    body,
    headers: {
      // A kept connection may have been closed while a command was awaited, unseen by Node.
      Connection: 'close',
      'Content-Digest': digest,
      'Content-Type': type,
      'Signature-Input': `sig=${params}`,
      Signature: `sig=:${signature.toString('base64')}:`,
    },
  })
  return answer.json()
}

export const upload = (content) =>
  ask(
    'PUT',
    `/v1/files/${sm3(content)}?size=${content.length}&offset=0`,
    content,
    'application/octet-stream',
  )

/** The results, one for each line. */
export const file = async (...lines) => {
  const body = lines.map((line) => JSON.stringify(line) + '\n').join('')
  return (await ask('POST', '/v1/filings', body, 'application/x-ndjson')).results
}

/** The suit as another branch files it, so that it is no second one on the same contract. */
export const ofAnotherPlaintiff = (line) => {
  const SIGNS = '0123456789ABCDEFGHJKLMNPQRTUWXY'
  const code = `91379999MA${[...randomBytes(7)].map((byte) => SIGNS[byte % 31]).join('')}`
  const sum = [...code].reduce((all, sign, i) => all + SIGNS.indexOf(sign) * 3 ** i, 0)
  const copy = structuredClone(line)
  copy.participants.find((p) => p.role === 'plaintiff').id_number =
    code + SIGNS[(31 - (sum % 31)) % 31]
  return copy
}

/** A PDF of one blank page, which the comment makes unique. */
export const blankPdf = (comment) =>
  Buffer.from(`%PDF-1.4
% ${comment}
1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj
3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 300 300]>> endobj
trailer <</Root 1 0 R>>
%%EOF
`)
