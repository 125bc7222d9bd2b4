/* `read.fields` of a record: all that a scanned paper said, as the text of a JSON object,
 * {"姓名":"王思远","性别":"男"}. Earlier records have a sentence there, "姓名：王思远；性别：男",
 * which never begins with a brace. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

#define READ_FIELDS "read.fields"

/* fields: [{"name", "text"}]; those without text are left out, and nothing is appended where all
 * are. What is over either limit is left out too, and a last row says how many that were. */
enum gz_err read_fields_encode(const json_t *fields, size_t characters_max, size_t bytes_max,
                               struct buf *out);

/* Each of these returns a new reference to {name: text}, in the order of the paper. */

/* NULL: the text is no such object, and is shown as it is. */
json_t *read_fields_rows(struct bytes text);
/* The same of a disclosure (json: its value) that is this field, or what a correction puts into the
 * place of a field. */
json_t *read_fields_disclosed(struct bytes kind, struct bytes name, struct bytes json);
/* Of an object or a sentence. NULL: no memory. */
json_t *read_fields_values(struct bytes text);
