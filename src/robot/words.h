/* The dictionary of flows (flows/words.yaml): what each system calls a thing, and of what sort its
 * values are. A flow names a thing once; the robot finds it under any of these names. */
#pragma once
#include <jansson.h>

#include "host/yaml.h"

/* X(name, word in the file) */
#define WORD_SORTS(X)                                                                              \
    X(WORD_TEXT, "文字")                                                                           \
    X(WORD_MONEY, "金额")                                                                          \
    X(WORD_DATE, "日期")                                                                           \
    X(WORD_RATE, "利率")                                                                           \
    X(WORD_CODE, "代码")                                                                           \
    X(WORD_NUMBER, "编号")

enum word_sort {
#define WORD_SORT_ENUM(name, word) name,
    WORD_SORTS(WORD_SORT_ENUM)
#undef WORD_SORT_ENUM
        WORD_SORTS_N
};
const char *word_sort_name(enum word_sort sort);

struct word {
    struct bytes            name;
    enum word_sort          sort;
    const struct yaml_node *node; /* its entry in the file */
    const struct yaml_node *also; /* a list of other names; NULL: none */
    const struct yaml_node
        *codes; /* what they may mean, a list, or a map of codes to it; NULL: none */
};

struct words;
/* GZ_MALFORMED: every defect stands in *why, "path:line: …". */
enum gz_err  words_new(const char *path, struct bytes text, struct words **out, struct buf *why);
void         words_free(struct words **w); /* for DEFER */
/* The same dictionary now says this. What it gave before is gone; on error it is unchanged. */
enum gz_err  words_replace(struct words *w, struct bytes text);
const char  *words_path(const struct words *w);
struct bytes words_text(const struct words *w); /* as its file has it */
size_t       words_count(const struct words *w);
const struct word *words_at(const struct words *w, size_t i);
/* NULL: it is not in the dictionary, and known by its own name alone. Lives as long as w. */
const struct word *words_get(const struct words *w, struct bytes name);
/* "查询|css=#go" → all names of each, in this order. A new reference; NULL: no memory. */
json_t            *words_all(const struct words *w, struct bytes names);
