<script setup lang="ts">
import { onUnmounted, ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import { postForm, getDataOrThrow } from '../common/client'
import { longDate } from '../common/format'
import { useLoad } from '../common/use-load'
import { phone } from './client'
import LoadingOrError from './LoadingOrError.vue'

const id = String(useRoute().params.loan)
const { data, error, reload, startPolling } = useLoad(() =>
  getDataOrThrow(phone.GET('/phone/api/loans/{id}/kept', { params: { path: { id } } })),
)
startPolling(1, () => !!data.value?.kept.some((one) => !one.is_published))

const canSeal = 'BigInt' in window
const file = shallowRef<File>()
const preview = ref('')
const title = ref('')
const why = ref('')
const isBusy = ref(false)
const isChecking = ref(false)
const isDone = ref(false)
/** The encrypted file. A retry sends the same bytes, which the bank records only once. */
let encryptedFile: Blob | undefined

const setChosenFile = (chosen?: File) => {
  URL.revokeObjectURL(preview.value)
  preview.value = chosen?.type.startsWith('image/') ? URL.createObjectURL(chosen) : ''
  file.value = chosen
  encryptedFile = undefined
}
onUnmounted(setChosenFile)

/**
 * Returns why the court would reject the file, or '' if it is acceptable. The check runs on the
 * phone, because the bank receives the file only in encrypted form.
 */
const validateChosenFile = async (chosen: File): Promise<string> => {
  const most = data.value?.sealing?.file_bytes ?? 0
  if (chosen.size > most) return `文件不能超过 ${most / 2 ** 20} MB。请截图，或者分成几份。`
  return (await import('./file-check')).whyFileCannotOpen(chosen)
}
const validateAndSelectFile = async (event: Event) => {
  const input = event.target as HTMLInputElement
  const chosen = input.files?.[0]
  if (!chosen) return
  isDone.value = false
  why.value = ''
  setChosenFile()
  isChecking.value = true
  why.value = await validateChosenFile(chosen).catch(
    () => '没能检查这个文件。请检查手机网络，刷新页面，再选一次。',
  )
  isChecking.value = false
  setChosenFile(why.value ? undefined : chosen)
  input.value = ''
}

const encryptChosenFile = async (): Promise<Blob> => {
  const { key, holder } = data.value!.sealing!
  const { encryptForCourt } = await import('./encrypt').catch(() => {
    throw new Error('无法连接银行。请检查手机网络，刷新页面再试一次。')
  })
  return encryptForCourt(new Uint8Array(await new Blob([holder, file.value!]).arrayBuffer()), key)
}
const encryptAndUploadFile = async () => {
  isBusy.value = true
  why.value = ''
  try {
    encryptedFile ??= await encryptChosenFile()
    const form = new FormData()
    form.append('event', JSON.stringify({ title: title.value }))
    form.append('file/1', encryptedFile)
    await postForm(`/phone/api/with-files/loans/${encodeURIComponent(id)}/kept`, form)
    await reload()
    setChosenFile()
    title.value = ''
    isDone.value = true
    scrollTo(0, 0)
  } catch (refused) {
    why.value = (refused as Error).message
  }
  isBusy.value = false
}
</script>

<template>
  <LoadingOrError v-if="!data" :error="error" @again="reload" />
  <template v-else>
    <section class="card">
      <h2 class="answer" aria-live="polite">
        {{ isDone ? '已经留好了' : '有凭证，现在就留一份' }}
      </h2>
      <div v-if="!data.sealing || !canSeal" class="body">
        <p class="partial">
          {{
            canSeal ? '法院还没有开通这项服务。' : '这部手机的系统太旧，不能给文件上锁。'
          }}请自己保管好原件。
        </p>
      </div>
      <form v-else class="body" @submit.prevent="encryptAndUploadFile">
        <p v-if="isDone">原来的照片和纸请不要删、不要扔。留在这里的这一份锁着，您自己也打不开。</p>
        <p v-else>转账截图、收据、聊天记录都可以，一次留一张。</p>
        <label class="button pick" :class="{ quiet: file || isDone }">
          <input
            class="sr"
            type="file"
            accept="image/jpeg,image/png,application/pdf"
            :disabled="isBusy || isChecking"
            @change="validateAndSelectFile"
          />
          {{ file ? '换一个文件' : isDone ? '再留一份' : '拍照，或选照片和文件' }}
        </label>
        <template v-if="file">
          <img v-if="preview" :src="preview" alt="您选的照片" />
          <p v-else>已选：{{ file.name }}</p>
          <label class="name">
            起个名字，免得忘了
            <input v-model="title" maxlength="60" placeholder="例如 3月的收据" />
            <span class="small">可以不写。这个名字银行看得到。</span>
          </label>
        </template>
        <p v-if="isChecking" role="status">正在检查文件能不能打开，请稍等。</p>
        <p v-if="why" class="why" role="alert">{{ why }}</p>
        <button v-if="file" class="button" :disabled="isBusy">
          {{ isBusy ? '正在留存，请不要关闭' : '锁好并留存' }}
        </button>
        <p class="small">
          文件在您的手机上先锁好，银行打不开。将来有诉讼，给不给法官看，由您决定。
        </p>
        <details>
          <summary>谁能打开？</summary>
          <p class="small">
            只有法院能打开，而且要等您在法院的网页上把它交出去。不用这个平台的法院打不开，到时请交原件。这一页由银行提供，上锁用的公钥应当和法院公布的一样：
            <span class="fingerprint" translate="no">{{ data.sealing.key }}</span>
          </p>
        </details>
      </form>
    </section>
    <section v-if="data.kept.length" class="card">
      <h2>留着 {{ data.kept.length }} 份</h2>
      <template v-for="(one, i) in data.kept" :key="one.record">
        <RouterLink v-if="one.is_published" class="link" :to="`/loans/${id}/keep/${one.record}`">
          <span
            ><i>第 {{ i + 1 }} 份 {{ one.title }}</i
            ><i class="small">{{ longDate(one.at) }}留存，查看证书</i></span
          >
        </RouterLink>
        <p v-else class="link">
          <span
            ><i>第 {{ i + 1 }} 份 {{ one.title }}</i
            ><i class="small">银行已经收到，正在存证。不用再留。</i></span
          >
        </p>
      </template>
    </section>
  </template>
</template>

<style scoped src="./loan.css" />
<style scoped>
.pick {
  position: relative;
}
.pick:focus-within {
  outline: 3px solid #e0a100;
}
.name {
  display: block;
}
.name input {
  width: 100%;
  height: var(--target);
  padding: 0 12px;
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  font: inherit;
}
</style>
