<script setup lang="ts">
import { PolicyError } from 'verify-core'
import { computed, ref, shallowRef } from 'vue'
import { ServerBusyError } from './server-busy'
import FileDropArea from './FileDropArea.vue'
import CertificateResult from './CertificateResult.vue'
import CertificateResultList from './CertificateResultList.vue'
import OriginalFileDownloads from './OriginalFileDownloads.vue'
import { useTranslations } from './language'
import type { DroppedFile } from './verify/dropped_files'
import { extractEvidenceFromHtml } from './verify/embedded_archive'
import { detectFileFormat } from './verify/file_format'
import {
  hasCertificatePassed,
  verifyAll,
  type VerifiedCertificate,
  type VerificationSummary,
} from './verify/verify_files'
import {
  loadVerifier,
  policy,
  loadPolicyFromFile,
  loadPageDigest,
  loadPolicyFromServer,
} from './verify/trust_policy'

/**
 * This component verifies the files that the user supplies. Files passed in `given` are verified
 * immediately. `isLookedUp` is true while the lookup of a photographed QR code shows its own
 * heading, so this component shows none.
 */
const props = defineProps<{ given?: DroppedFile[]; isLookedUp?: boolean }>()
const emit = defineEmits<{ givenInvalid: [] }>()
const t = useTranslations()
const judgement = shallowRef<VerificationSummary>()
const chosen = ref<number>()
const progress = ref<[done: number, of: number]>()
/** The problem to show instead of a result. */
const problem = ref<{
  kind:
    | 'noCertificate'
    | 'photo'
    | 'oldBrowser'
    | 'nothing'
    | 'policyBad'
    | 'policyNone'
    | 'failed'
    | 'notGiven'
  photo?: File
  why?: string
}>()
/** The evidence files extracted from a self-checking HTML file, while their results are shown. */
const embedded = shallowRef<DroppedFile[]>()
let last: DroppedFile[] = []
let runs = 0

type VerificationOrProblem = VerificationSummary | NonNullable<typeof problem.value>
/** Returns the kind of file that is still missing for a complete result, or ''. */
const missingFileKind = (outcome?: VerificationOrProblem): '' | 'certificate' | 'original' => {
  if (!outcome) return ''
  if ('kind' in outcome)
    return ['noCertificate', 'photo'].includes(outcome.kind) ? 'certificate' : ''
  const isWanting = (one: VerifiedCertificate) =>
    hasCertificatePassed(one) && one.report.files_missing > 0
  return !outcome.mayHaveAlteredOriginal && outcome.certificates.some(isWanting) ? 'original' : ''
}

/** A wrong file leaves its certificates waiting for the right one. */
const certificatesWithWrongOriginal = (outcome?: VerificationSummary): DroppedFile[] => {
  const ORIGINAL_CHECK = 3
  const hasWrongFile =
    outcome?.mayHaveAlteredOriginal ||
    outcome?.certificates.some(({ failedCheck }) => failedCheck === ORIGINAL_CHECK)
  return hasWrongFile ? outcome!.certificates : []
}

const one = computed(() => {
  const all = judgement.value
  if (!all) return undefined
  return all.certificates[all.certificates.length === 1 ? 0 : (chosen.value ?? -1)]
})
const isEmpty = computed(() => !judgement.value && !problem.value && !progress.value)
const says = computed(() => {
  const { kind, why } = problem.value ?? { kind: 'failed' }
  if (why && kind !== 'policyBad') return why
  return kind === 'policyBad'
    ? t.value.policyBadSays(t.value.reason(why ?? ''), t.value.remedy(why ?? ''))
    : t.value[`${kind}Says`]
})

const runVerification = async (
  files: DroppedFile[],
  isCurrent: () => boolean,
): Promise<VerificationOrProblem> => {
  // The verifier loads before the trust policy, because it computes the policy's hash.
  const verifier = await loadVerifier()
  const refusal: unknown = policy.value
    ? undefined
    : await loadPolicyFromServer().catch((e: unknown) => e)
  if (!policy.value)
    return {
      kind: 'policyNone',
      why: refusal instanceof ServerBusyError ? refusal.message : undefined,
    }
  if (files.length === 0) return { kind: 'nothing' as const }
  const opened = await extractEvidenceFromHtml(files)
  if (isCurrent()) embedded.value = opened !== files || files === props.given ? opened : undefined
  const all = await verifyAll(opened, verifier, policy.value.bytes, (done, of) => {
    if (isCurrent()) progress.value = [Math.min(done + 1, of), of]
  })
  if (all.certificates.length > 0) return all
  if (props.given && files !== props.given) {
    // Compare the user's own copies with the certificates in the self-checking file.
    const certificates = props.given.filter(({ path }) => path.endsWith('.gzcert'))
    const tried = await verifyAll(
      [...certificates, ...files],
      verifier,
      policy.value.bytes,
      () => {},
    )
    const fitting = tried.certificates.filter(
      (one) =>
        hasCertificatePassed(one) && !one.hasUncomparedFile && one.report.originals.length > 0,
    )
    return fitting.length > 0
      ? runVerification([...fitting, ...files], isCurrent)
      : { kind: 'notGiven' }
  }
  const formats = await Promise.all(files.map(detectFileFormat))
  return formats.every(({ isPicture }) => isPicture)
    ? { kind: 'photo', photo: files[0]!.file }
    : { kind: 'noCertificate' }
}

const classifyVerificationError = (e: Error): VerificationOrProblem => {
  if (e instanceof PolicyError) return { kind: 'policyBad', why: e.message }
  if (e instanceof ServerBusyError) return { kind: 'failed', why: e.message }
  const isTooOld =
    typeof WebAssembly !== 'object' ||
    e instanceof WebAssembly.CompileError ||
    e instanceof EvalError
  return { kind: isTooOld ? 'oldBrowser' : 'failed' }
}

const verifyAndShowResult = async (files: DroppedFile[]) => {
  const runNumber = ++runs
  const before = { files: last, lacks: missingFileKind(problem.value ?? judgement.value) }
  const unanswered = certificatesWithWrongOriginal(judgement.value)
  last = files
  judgement.value = problem.value = chosen.value = undefined
  progress.value = [1, files.length]
  const ask = (some: DroppedFile[]) =>
    runVerification(some, () => runNumber === runs).catch(classifyVerificationError)
  let answer = await ask(files)
  // Discard this result if a newer verification has started meanwhile.
  if (runNumber !== runs) return
  // A certificate and an original that are given one after the other are verified together.
  const lacks = missingFileKind(answer)
  const completes = before.lacks && lacks && before.lacks !== lacks
  if (completes || (lacks === 'certificate' && unanswered.length > 0)) {
    last = [...(completes ? before.files : unanswered), ...files]
    answer = await ask(last)
    if (runNumber !== runs) return
  }
  progress.value = undefined
  if ('kind' in answer) problem.value = answer
  else judgement.value = answer
  if (files === props.given && judgement.value?.result === 'invalid') emit('givenInvalid')
}

/** Switches the trust policy and verifies the same files again. */
const switchTrustPolicy = async (file?: File) => {
  if (file) await loadPolicyFromFile(file)
  else await loadPolicyFromServer().catch(() => {})
  if (last.length > 0) await verifyAndShowResult(last)
}
// Load the verifier, the trust policy and the page's hash now, so that verification still works if
// the network is lost later.
void loadVerifier().catch(() => {})
void loadPolicyFromServer().catch(() => {})
void loadPageDigest().catch(() => {})
if (props.given) void verifyAndShowResult(props.given)
</script>

<template>
  <div class="wrap" :class="{ given }">
    <slot v-if="isEmpty" name="first" />
    <div v-if="isEmpty" class="intro">
      <h1>{{ t.ask }}</h1>
      <p>{{ t.lead }}</p>
    </div>
    <FileDropArea
      v-if="!given"
      :slim="!isEmpty"
      :lacks="missingFileKind(problem ?? judgement)"
      @files="verifyAndShowResult"
      @policy="switchTrustPolicy"
    />
    <div class="answers" aria-live="polite">
      <p v-if="progress" class="working">{{ t.working(...progress) }}</p>
      <section v-if="problem && !(problem.photo && isLookedUp)" class="problem">
        <h1>{{ t[problem.kind] }}</h1>
        <p>{{ says }}</p>
        <button
          v-if="problem.kind === 'notGiven'"
          type="button"
          @click="verifyAndShowResult(given!)"
        >
          {{ t.back }}
        </button>
        <button
          v-else-if="!missingFileKind(problem)"
          type="button"
          @click="verifyAndShowResult(last)"
        >
          {{ t.tryAgain }}
        </button>
      </section>
      <p v-if="judgement && embedded && embedded !== given" class="only">{{ t.onlyEmbedded }}</p>
      <p v-if="judgement && embedded" class="note no-print">{{ t.saveInBrowser }}</p>
      <CertificateResultList
        v-if="judgement && !one"
        :judgement="judgement"
        :embedded="embedded"
        @open="chosen = $event"
      />
      <template v-if="one">
        <button
          v-if="chosen !== undefined"
          type="button"
          class="back no-print"
          @click="chosen = undefined"
        >
          ← {{ t.back }}
        </button>
        <OriginalFileDownloads v-if="embedded" :judged="one" :embedded="embedded" />
        <CertificateResult :judged="one" @served-policy="switchTrustPolicy()" />
      </template>
    </div>
    <FileDropArea
      v-if="given"
      slim
      :lacks="missingFileKind(problem ?? judgement)"
      @files="verifyAndShowResult"
      @policy="switchTrustPolicy"
    />
    <slot
      v-if="isEmpty || missingFileKind(problem)"
      name="lookup"
      :photo="problem?.photo"
      :is-empty="isEmpty"
    />
    <div v-if="isEmpty" class="tells">
      <section>
        <h2>{{ t.can }}</h2>
        <ul class="yes">
          <li v-for="x in t.cans" :key="x">{{ x }}</li>
        </ul>
      </section>
      <section>
        <h2>{{ t.cannot }}</h2>
        <ul>
          <li v-for="x in t.cannots" :key="x">{{ x }}</li>
        </ul>
      </section>
    </div>
  </div>
</template>

<style scoped>
.wrap {
  max-width: 1120px;
  margin: 0 auto;
  padding: 40px 24px 64px;
}
.wrap.given {
  padding-top: 0;
  padding-bottom: 0;
}
.given .answers {
  margin-bottom: 24px;
}
.only {
  margin-top: 24px;
}
.intro {
  max-width: 720px;
  margin: 24px auto 28px;
  text-align: center;
}
.intro h1 {
  font-size: 30px;
}
.intro p {
  margin-top: 10px;
  font-size: 16px;
  color: var(--ink-2);
}
.working {
  margin-top: 32px;
}
.problem {
  margin-top: 32px;
}
.problem h1 {
  font-size: 27px;
}
button {
  min-height: 40px;
  margin-top: 12px;
  padding: 0 16px;
  border: 1px solid var(--brand);
  border-radius: 4px;
  background: none;
  color: var(--brand);
  cursor: pointer;
}
.back {
  margin-top: 20px;
  padding: 0;
  border: 0;
}
.tells {
  max-width: 720px;
  margin: 40px auto 0;
  padding-top: 8px;
  border-top: 1px solid var(--line);
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: 20px;
}
.tells h2 {
  margin: 16px 0 4px;
}
.tells li {
  padding: 3px 0 3px 20px;
  position: relative;
  color: var(--ink-2);
}
.tells li::before {
  content: '';
  position: absolute;
  left: 0;
  top: 15px;
  width: 9px;
  height: 2px;
  background: var(--ink-3);
}
.tells .yes li::before {
  top: 8px;
  left: 2px;
  width: 5px;
  height: 10px;
  background: none;
  border: solid var(--ok);
  border-width: 0 2px 2px 0;
  transform: rotate(45deg);
}
@media (max-width: 800px) {
  .wrap {
    padding: 20px 16px 40px;
  }
  .intro {
    margin: 8px auto 20px;
  }
  .intro h1,
  .problem h1 {
    font-size: 22px;
  }
  .tells {
    grid-template-columns: 1fr;
    gap: 0;
  }
}
@media print {
  .wrap {
    padding: 0;
  }
}
</style>
