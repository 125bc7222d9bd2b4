<script setup lang="ts">
import { computed, onUnmounted, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { getDataOrThrow } from '../common/client'
import { longDate } from '../common/format'
import { useLoad } from '../common/use-load'
import ActionButton from './ActionButton.vue'
import ChoiceGroup from './ChoiceGroup.vue'
import { party } from './client'
import Deadline from './Deadline.vue'
import { useDraftFields } from './form-draft'
import LongTextField from './LongTextField.vue'
import SubmittedDocumentList from './SubmittedDocumentList.vue'
import { currentDefendantParams, submittedDocumentsOfKind, served, submitDocument } from './suit'
import UnprintableCharacterWarning from './UnprintableCharacterWarning.vue'

/**
 * The file types that the picker accepts. Phones do not know the extension .gzcert, and offer such
 * files only if application/octet-stream is accepted too.
 */
const FILE_TYPES = 'image/jpeg,image/png,application/pdf,.gzcert,application/octet-stream'

const router = useRouter()
/**
 * Other pages link here with query parameters that say what the evidence is about (`rows` of the
 * defence form, or an `item` of the bank's evidence) and which page to return to (`next`).
 */
const { rows, item, next } = useRoute().query
const about = { rows: rows ? String(rows).split(',') : undefined, item: Number(item) || undefined }
const { typed, clear } = useDraftFields('exhibit', () => ({ name: '', text: '' }))
const file = shallowRef<File>()
const preview = ref('')
const formatMegabytes = (bytes: number) => `${Math.ceil((bytes * 10) / 2 ** 20) / 10} MB`
const limit = formatMegabytes(served.value.file_bytes)

const { data: savedFiles, error: savedFilesError } = useLoad(
  async () => (await getDataOrThrow(party.GET('/party/api/kept', currentDefendantParams()))).kept,
)
const savedFileId = ref<string>()
const savedFileChoices = computed(() =>
  (savedFiles.value ?? []).map(({ id, number, title, on }) => ({
    key: String(id),
    says: `第 ${number} 份 ${title}`,
    note: `${longDate(on)}留存`,
  })),
)
/**
 * Whether the bank has failed to forward one of the evidence files that the defendant stored with
 * it earlier. Their certificates number the files consecutively, so a gap reveals a missing one.
 */
const hasGap = computed(() =>
  savedFiles.value?.some((one, _, all) => Number(one.number) > all.length),
)
const savedEvidenceTitle = (id?: string) =>
  savedFiles.value?.find((one) => String(one.id) === id)?.title ?? ''
watch(savedFileId, (id, before) => {
  if (!typed.value.name || typed.value.name === savedEvidenceTitle(before))
    typed.value.name = savedEvidenceTitle(id)
  if (id) file.value = undefined
})

const selectAndPreviewFile = (event: Event) => {
  const chosen = (event.target as HTMLInputElement).files?.[0]
  if (!chosen) return
  file.value = chosen
  savedFileId.value = undefined
  URL.revokeObjectURL(preview.value)
  preview.value = /^image\/(jpeg|png)$/.test(chosen.type) ? URL.createObjectURL(chosen) : ''
}
onUnmounted(() => URL.revokeObjectURL(preview.value))

const submitEvidence = async () => {
  if (!file.value && !savedFileId.value) throw new Error('请先拍照，或者选一个文件。')
  if (file.value && file.value.size > served.value.file_bytes)
    throw new Error(
      `这个文件有 ${formatMegabytes(file.value.size)}，最大只能交 ${limit}。请分成几份，或者交到法院窗口。`,
    )
  const path = await submitDocument(
    { act: 'hand_in', ...about, ...typed.value, kept: Number(savedFileId.value) || undefined },
    file.value,
  )
  clear()
  await router.replace({ path, query: { next } })
}
</script>

<template>
  <section class="card">
    <h2 class="title">有什么能证明您说的？</h2>
    <div class="body">
      <Deadline v-if="served.proof_by" label="最晚在这天交证据（举证期限）" :on="served.proof_by" />
      <template v-if="savedFileChoices.length">
        <p>您在银行的手机页面留存过这些证据。您不交，法官和银行都看不到里面的内容。</p>
        <ChoiceGroup v-model="savedFileId" label="以前留存的证据" :choices="savedFileChoices" />
        <p :class="hasGap ? 'partial' : 'small'">
          {{
            hasGap ? '序号不连续，有的银行还没有转来。' : ''
          }}如果比您留的少，请把留存时的证书给法院看。
        </p>
      </template>
      <p v-else-if="savedFilesError" class="partial">
        暂时查不到您以前留存的证据。请稍后刷新页面。
      </p>
      <label class="button quiet pick">
        <input class="sr" type="file" :accept="FILE_TYPES" @change="selectAndPreviewFile" />
        {{ file ? '换一个文件' : '拍照，或选照片和文件' }}
      </label>
      <img v-if="file && preview" :src="preview" alt="您选的照片" @error="preview = ''" />
      <p class="small" role="status">
        {{ file ? `已选：${file.name}` : `一次交一份：JPG、PNG 照片或 PDF，最大 ${limit}。` }}
      </p>
      <p v-if="!file" class="small">
        以前在银行的手机页面保存过这笔贷款的存证证书（.gzcert
        文件）的，也可以选它。法院会拿它和银行交的记录核对。
      </p>
      <label class="field"
        ><span>这是什么</span><input v-model="typed.name" placeholder="例如 转账截图"
      /></label>
      <UnprintableCharacterWarning :text="typed.name" />
      <LongTextField v-model="typed.text" label="它证明什么" />
      <ActionButton :does="submitEvidence" :subject="file ?? savedFileId">送到法院</ActionButton>
      <RouterLink v-if="next" class="button quiet" :to="String(next)"
        >先不交，回去接着写</RouterLink
      >
      <p v-if="served.defendants.length > 1" class="small">
        法院也会转给其他被告。交身份证、户口簿的，请在“这是什么”里写明，这类材料不转给他们。
      </p>
      <p class="small">法院转给银行以后，银行才看得到。请把原件和原来的手机留好，开庭带来。</p>
    </div>
  </section>
  <SubmittedDocumentList title="已经交的" :papers="submittedDocumentsOfKind('evidence')" />
</template>

<style scoped>
.pick {
  position: relative;
}
.pick:focus-within {
  outline: 3px solid #e0a100;
}
img {
  display: block;
  max-width: 100%;
  max-height: 12rem;
}
</style>
