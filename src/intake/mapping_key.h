/* Parses a column mapping's `event_number` setting, which names the columns that hold each row's
 * unique ID. It has three forms:
 *
 * event_number: HEADER
 * event_number: {column: HEADER, digits: 12, keep_zeros: true}
 * event_number: [DATE_HEADER, {column: SERIAL_HEADER, digits: 8}]
 *
 * Each of these columns may also be listed under `columns`. */
#pragma once
#include "intake/mapping_file.h"
#include "intake/yaml_form.h"

/* Parses the mapping setting `event_number`, which names the column with each row's unique ID, into
 * `m`. If it lists several columns, only the first is stored here. */
enum gz_err mapping_key_read(struct yaml_form *f, const struct yaml_node *root, struct mapping *m);
/* Reads from the mapping file which columns make up a row's unique ID (the setting `event_number`).
 * Call it after reading the other columns. It may append up to MAPPING_KEY_PARTS_MAX columns to
 * out->columns. */
enum gz_err mapping_key_place(struct yaml_form *f, const struct yaml_node *root,
                              struct mapping_file *out);
