import { shallowRef } from 'vue'
import { ApiError, postForm, postJson } from '../../common/client'
import type { PageAction, FilesByField, Values } from './types'

/** The server's last refusal, and the form that was sent. An outdated page is a common cause. */
export const lastRefusal = shallowRef<{ says: string; form?: HTMLFormElement | null }>()

const post = (url: string, event: object, files: FilesByField) => {
  if (!Object.values(files).some((list) => list.length)) return postJson(url, event)
  const form = new FormData()
  form.append('event', JSON.stringify(event))
  for (const [key, list] of Object.entries(files))
    list.forEach((file, i) => form.append(`${key}/${i + 1}`, file, 'file'))
  return postForm(url.replace('/api/', '/api/with-files/'), form)
}

/** Posts an action to `url`, as JSON or as a multipart form if it has files. Throws an ApiError. */
export const sendAction = async <Answer = { says?: string }>(
  url: string,
  action: PageAction,
  values: Values = {},
  files: FilesByField = {},
): Promise<Answer> => {
  const event = { ...values, ...action.with, act: action.event ?? action.key }
  const form = document.activeElement?.closest('form')
  try {
    return (await post(url, event, files)) as Answer
  } catch (error) {
    if (error instanceof ApiError && error.status >= 400 && error.status < 500)
      lastRefusal.value = { says: error.message, form }
    throw error
  }
}
