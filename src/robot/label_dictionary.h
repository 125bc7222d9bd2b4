/* The table of website labels (flows/words.yaml). For each data item it lists the labels that
 * different websites use, and the type of its values. A robot's script names the item once, and the
 * robot finds it under any of those labels. */
#pragma once
#include <jansson.h>

#include "host/yaml.h"

/* The types of value that a labelled field on a page can have, as X(enumerator, keyword in the
 * file). */
#define WORD_TYPES(X)                                                                              \
    X(WORD_TEXT, "文字")                                                                           \
    X(WORD_MONEY, "金额")                                                                          \
    X(WORD_DATE, "日期")                                                                           \
    X(WORD_RATE, "利率")                                                                           \
    X(WORD_CODE, "代码")                                                                           \
    X(WORD_NUMBER, "编号")

enum dictionary_value_type {
#define WORD_TYPE_ENUM(name, word) name,
    WORD_TYPES(WORD_TYPE_ENUM)
#undef WORD_TYPE_ENUM
        WORD_TYPES_N
};
const char *dictionary_value_type_name(enum dictionary_value_type type);

struct label_dictionary_entry {
    struct bytes               name;
    enum dictionary_value_type type;
    const struct yaml_node    *node;     /* This entry's node in the YAML file of label synonyms. */
    const struct yaml_node    *synonyms; /* The list of synonyms, or NULL. */
    /* For a coded field: a list of the valid meanings, or a map from code to meaning. Otherwise
     * NULL. */
    const struct yaml_node    *codes;
};

struct label_dictionary;
/* Parses the file of page labels and their synonyms. After GZ_MALFORMED, *why has a line
 * "path:line: …" for each error. */
enum gz_err  label_dictionary_parse(const char *path, struct bytes text,
                                    struct label_dictionary **out, struct buf *why);
/* Destructor, for scope-exit cleanup with DEFER. */
void         label_dictionary_free(struct label_dictionary **w);
/* Reloads the table of label synonyms from `text`, which invalidates all pointers into the table.
 * After an error it is unchanged. */
enum gz_err  label_dictionary_reload_from_text(struct label_dictionary *w, struct bytes text);
const char  *label_dictionary_file_path(const struct label_dictionary *w);
struct bytes label_dictionary_file_text(const struct label_dictionary *w); /* The file's text. */
size_t       label_dictionary_entry_count(const struct label_dictionary *w);
const struct label_dictionary_entry *label_dictionary_entry_at(const struct label_dictionary *w,
                                                               size_t                         i);
/* Returns the synonyms and value type listed for the label `name`, or NULL if it is not listed. The
 * entry lives as long as `w`. */
const struct label_dictionary_entry *label_dictionary_find_entry(const struct label_dictionary *w,
                                                                 struct bytes name);
/* Splits a list of alternative labels such as "Search|css=#go", and returns a new array with each
 * label followed by its synonyms. Returns NULL if memory runs out. */
json_t *label_dictionary_list_synonyms(const struct label_dictionary *w, struct bytes names);
