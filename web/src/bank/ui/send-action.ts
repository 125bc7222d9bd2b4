import { postForm, postJson } from '../../common/client'
import type { PageAction, FilesByField, Values } from './types'

/** Posts an action to `url`, as JSON or as a multipart form if it has files. Throws an ApiError. */
export const sendAction = async <Answer = { says?: string }>(
  url: string,
  action: PageAction,
  values: Values = {},
  files: FilesByField = {},
): Promise<Answer> => {
  const event = { ...values, ...action.with, act: action.event ?? action.key }
  if (!Object.values(files).some((list) => list.length))
    return (await postJson(url, event)) as Answer
  const form = new FormData()
  form.append('event', JSON.stringify(event))
  for (const [key, list] of Object.entries(files))
    list.forEach((file, i) => form.append(`${key}/${i + 1}`, file, 'file'))
  return (await postForm(url.replace('/api/', '/api/with-files/'), form)) as Answer
}
