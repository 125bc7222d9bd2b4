/* Repairs YAML typed with a Chinese input method, such as 查询：[检索] or {姓名: 甲，年龄: 30}, and
 * indentation with tabs or spaces pasted from a web page. host/yaml.c tries these repairs only if
 * the YAML library rejects the text, so valid YAML is never changed. Pure. */
#pragma once
#include "base/buf.h"

/* How many columns of indentation a full-width space and a tab count for. */
struct yaml_widths {
    unsigned blank, tab;
};
/* Repairs the colon, dash and indentation of each line whose neighbours show that it must be a map
 * entry or a list item. *is_mixed is set if some lines are indented with tabs and others with
 * spaces, so that the nesting depends on the tab width. */
enum gz_err yaml_mend_lines(struct bytes text, struct yaml_widths widths, struct buf *out,
                            bool *is_mixed);

/* Which Chinese punctuation to replace with ASCII inside YAML's { } and [ ]. Each level replaces
 * more than the previous one. */
enum yaml_marks { YAML_MARKS_COLONS, YAML_MARKS_COMMAS, YAML_MARKS_ALL, YAML_MARKS_N };
/* Copies text, converting the punctuation outside quotes in one line (counted from 1) to ASCII. */
enum gz_err yaml_mend_marks(struct bytes text, unsigned line, enum yaml_marks marks,
                            struct buf *out);
/* Appends "line N: " and a Chinese hint on what to type for each repaired line. */
enum gz_err yaml_mend_tell(struct bytes typed, struct bytes repaired, struct buf *out);
/* Returns a hint on the mistyped punctuation in a text that should have been a YAML list or map, or
 * NULL if there is no hint. */
const char *yaml_mend_hint(struct bytes text);
