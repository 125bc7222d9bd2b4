// Suits by the commands of bank and court, for what a test needs before its page.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { appendFileSync, readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { FOLDER, passwordOf } from './world.js'

const { GUZHENG } = process.env
const run = (args, password) =>
  execFileSync(GUZHENG, args, { input: `${password}\n`, encoding: 'utf8', maxBuffer: 1 << 27 })

/** `guzheng case …` as one of FOLDER/accounts. */
export const bankCase = (user, ...rest) =>
  JSON.parse(
    run(
      ['case', ...rest, '--user', user, '--json', '--socket', `${FOLDER}/bank/bank.sock`],
      passwordOf(user),
    ),
  )

/** An officer of this sub-branch: his name and password. */
export const officerOf = (branch, person = '经办') => {
  const name = `officer-${randomBytes(4).toString('hex')}`
  const password = randomBytes(12).toString('base64url')
  const about = ['--name', name, '--person', person, '--branch', branch, '--role', 'officer']
  run(
    ['account', 'add', '--config', `${FOLDER}/bank/config.yaml`, ...about, '--by', 'test'],
    password,
  )
  return [name, password]
}

/** `guzheng court …` as the clerk of this court, who gets an account when first asked for. */
export const clerkOf = (court, ...rest) => {
  const name = `clerk-${court.slice(1)}`
  const has = readFileSync(`${FOLDER}/accounts`, 'utf8').includes(`${name} `)
  if (!has) {
    const password = randomBytes(12).toString('base64url')
    const platform = `${FOLDER}/court-high/platform.yaml`
    const about = ['--name', name, '--person', '立案窗口', '--branch', court, '--role', 'clerk']
    run(['court', 'account', 'add', '--config', platform, ...about, '--by', 'test'], password)
    appendFileSync(`${FOLDER}/accounts`, `${name} ${password}\n`)
  }
  return run(
    ['court', ...rest, '--user', name, '--socket', `${FOLDER}/court-high/court.sock`],
    passwordOf(name),
  )
}

/** A suit that somebody else has approved, of the last loan in default that nobody has sued on. */
export const approvedSuit = () => {
  const { loans } = bankCase('yu', 'list')
  const contract = loans.filter((loan) => loan.stops === 0).at(-1)?.contract_no
  assert.ok(contract, 'a loan in default waits')
  const { reference } = bankCase('yu', 'draft', contract).drafts[0]
  bankCase('feng', 'approve', reference, '--confirm')
  return reference
}

/** Its papers are made anew and approved, so that there is something to give the court. */
export const approveAnew = (reference) => {
  const { contract_no } = bankCase('yu', 'show', reference)
  bankCase('yu', 'draft', contract_no, '--reply', '已核对，无须修改')
  bankCase('feng', 'approve', reference, '--confirm')
}

/** The certificate of the first contract in default, as PDF and in a package with its original. */
export const contractPapers = () => {
  const ask = (...words) => run([...words, '--socket', `${FOLDER}/bank/bank.sock`], '')
  const { matters } = JSON.parse(readFileSync(`${FOLDER}/overdue/suit-facts.json`, 'utf8'))
  const lines = ask('find', '--json', '--contract', matters[0].contract_no).split('\n')
  const { id } = JSON.parse(lines.find((line) => line.includes('"loan.contract"')))
  const name = `${FOLDER}/contract-${randomBytes(4).toString('hex')}`
  ask('certificate', '--all', '--pdf', '--package', '-o', `${name}.gzcert`, id)
  return { pdf: `${name}.gzcert.pdf`, zip: `${name}.gzcert.zip` }
}

/** A record of the demonstration with its original. */
export const issued = () => {
  const files = join(FOLDER, 'certificates/files')
  const id = readdirSync(files).find((name) =>
    readdirSync(join(files, name)).some((file) => file.startsWith('1-LS')),
  )
  const original = join(files, id, readdirSync(join(files, id))[0])
  return { certificate: join(FOLDER, 'certificates', `${id}.gzcert`), original }
}
