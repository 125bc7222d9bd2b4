// Compares one answer of the page API with its description in data/api/pages.
// tests/support/schemas.py applies the same rules in the Python tests.
import { createRequire } from 'node:module'
import { joined } from '../tools/page-api.js'

const require = createRequire(import.meta.url)

const memoized = (make) => {
  const made = new Map()
  return (key, ...rest) => {
    if (!made.has(key)) made.set(key, make(key, ...rest))
    return made.get(key)
  }
}
const mapValues = (object, change) =>
  Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value)]))
const nameOf = (reference) => reference.split('/').pop()

const documentOf = memoized(joined)

/** A copy in which an object has only the members that it declares. The parts of an `allOf` are
 * merged, because each would otherwise refuse the members of the others. */
const closed = (schema, components) => {
  const close = (inner) => closed(inner, components)
  if (schema.allOf) {
    const parts = schema.allOf.map((part) => (part.$ref ? components[nameOf(part.$ref)] : part))
    return close({
      type: 'object',
      required: [...new Set(parts.flatMap((part) => part.required ?? []))],
      properties: Object.assign({}, ...parts.map((part) => part.properties)),
    })
  }
  const copy = { ...schema }
  if (copy.$ref) copy.$ref = nameOf(copy.$ref)
  if (copy.items) copy.items = close(copy.items)
  if (copy.oneOf) copy.oneOf = copy.oneOf.map(close)
  if (copy.properties) copy.properties = mapValues(copy.properties, close)
  if (typeof copy.additionalProperties === 'object')
    copy.additionalProperties = close(copy.additionalProperties)
  if (copy.properties || [copy.type].flat().includes('object')) copy.additionalProperties ??= false
  return copy
}

/** Ajv is loaded for the first answer, and compiles a schema when an answer first needs it. */
const ajvOf = memoized((side) => {
  const Ajv = require('ajv/dist/2020')
  const ajv = new Ajv({
    allErrors: true,
    strictTypes: false,
    validateSchema: false,
    meta: false,
    keywords: ['example'],
    inlineRefs: false,
    code: { optimize: false },
  })
  require('ajv-formats')(ajv, ['date', 'date-time', 'uuid', 'binary'])
  const { schemas } = documentOf(side).components
  for (const [name, schema] of Object.entries(schemas)) ajv.addSchema(closed(schema, schemas), name)
  return ajv
})
const validatorOf = memoized((schema, side) =>
  ajvOf(side).compile(closed(schema, documentOf(side).components.schemas)),
)

/** A literal path matches before one with a parameter in the same place. */
const routesOf = memoized((side) =>
  Object.keys(documentOf(side).paths)
    .sort((a, b) => a.split('{').length - b.split('{').length)
    .map((template) => [template, new RegExp(`^${template.replace(/\{\w+\}/g, '[^/]+')}$`)]),
)
const operationOf = (side, method, path) => {
  const plain = path.replace(/^(\/party|\/phone)?\/api\/with-files\//, '$1/api/')
  for (const [template, pattern] of routesOf(side)) {
    const operation = pattern.test(plain) && documentOf(side).paths[template][method.toLowerCase()]
    if (operation) return operation
  }
}

const PROBLEM = {
  content: { 'application/problem+json': { schema: { $ref: '#/components/schemas/Problem' } } },
}

/** It stands in for a file's own route when the query asks for a view. */
const FILE_VIEW = require('../../data/api/file-views.json').paths['/{file}'].get

const describeError = ({ instancePath, message, params }) =>
  `${instancePath || '/'} ${message} ${params.additionalProperty ?? ''}`.trim()

/** The ways in which an answer differs from its description; none if it conforms. Without `body`,
 * only route, status and media type are compared. `isUnknown` says that the test asked for a route
 * that does not exist on purpose: the answer must then be a refusal. */
export const faultsOf = ({ side, method, path, status, type, body, isUnknown, isView }) => {
  const operation = operationOf(side, method, path)
  if (!operation && !(isUnknown && status >= 400)) return ['the route is not described']
  const responses = (isView ? FILE_VIEW : operation)?.responses ?? { default: PROBLEM }
  const response = responses[status] ?? (status >= 400 ? responses.default : undefined)
  if (!response) return ['the status is not declared']
  if (!response.content) return body ? ['a body is not declared'] : []
  if (!response.content[type]) return [`the media type ${type} is not declared`]
  const { schema } = response.content[type]
  if (body === undefined || !type.endsWith('json') || schema.format === 'binary') return []
  let value
  try {
    value = JSON.parse(body)
  } catch {
    return ['the body is not JSON']
  }
  const validate = validatorOf(schema, side)
  return validate(value) ? [] : validate.errors.map(describeError)
}
