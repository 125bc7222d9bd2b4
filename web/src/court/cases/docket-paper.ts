import { ref, watch, type Ref } from 'vue'
import type { components } from '../../api/court'
import { postForm } from '../../common/client'
import { casePagePath } from './case-actions'
import type { CaseKey } from '../defendants/defendant-actions'

type DocketPaper = components['schemas']['DocketPaper']

/** Has the server read a docket step's PDF whenever the file or the kind of step changes. */
export const useDocketPaper = (
  courtCase: CaseKey,
  file: Ref<File | undefined>,
  step: Ref<{ code: string; result: string }>,
) => {
  const reading = ref<DocketPaper>()
  const isReading = ref(false)
  watch(
    [file, () => step.value.code, () => step.value.result],
    async (_now, _old, onCleanup) => {
      let isOutdated = false
      onCleanup(() => (isOutdated = true))
      reading.value = undefined
      isReading.value = !!file.value
      if (!file.value) return
      const form = new FormData()
      form.append('event', JSON.stringify(step.value))
      form.append('paper/1', file.value)
      const url = `/api/with-files${casePagePath(courtCase)}/docket/paper`
      const answer = await postForm(url, form).catch((error: Error) => ({
        is_recognised: false,
        needs_reason: false,
        objection: error.message,
      }))
      if (isOutdated) return
      reading.value = answer as DocketPaper
      isReading.value = false
    },
    { immediate: true },
  )
  return { reading, isReading }
}
