/* What a judge must decide in the orders beyond his findings. Each question is a field of the
 * draft's page, with the key that it has in the form of the operative part. */
#pragma once
#include "app/form/input_form.h"
#include "litigation/memory_pool.h"

enum judgment_question_kind {
    QUESTION_LIMIT,
    QUESTION_PRINCIPAL_LIMIT, /* Follows QUESTION_LIMIT, and an answer to either settles both. */
    QUESTION_DAY_BASE,
    QUESTION_PRIORITY,
    QUESTION_RECOURSE, /* Yes: the plaintiff must first resort to the borrower's collateral. */
    QUESTION_TERMINATION,
    QUESTION_OTHER, /* Yes: the text is the judge's orders. No: he grants nothing. */
    QUESTION_PRESERVATION_FEE,
    QUESTION_PUBLICATION_FEE,
};
struct judgment_answer {
    bool        is_given, is_yes;
    int64_t     number; /* An amount in fen, or the days of a year. */
    const char *text;
};
struct judgment_question {
    enum judgment_question_kind kind;
    /* The party's position or the collateral's number, with its name; 0 and NULL for the case. */
    int                         number;
    const char                 *name;
    /* What the complaint says on the matter, or NULL. An answer is void once this or the name
     * changes, because an amendment can give a number to another item. */
    const char                 *pleaded;

    const char            *key, *label, *stored_key; /* judgment_questions_ask sets the rest. */
    struct judgment_answer answer;
};
struct judgment_questions {
    const json_t             *stored; /* The judge's answers; borrowed, and may be NULL. */
    struct judgment_question *all;
    size_t                    n;
    struct memory_pool        pool;
};

/* Adds a question, and returns its stored answer. The caller checks the pool afterwards. */
struct judgment_answer judgment_questions_ask(struct judgment_questions *list,
                                              struct judgment_question   q);
/* Whether a question of the list still awaits the judge. */
bool                   judgment_questions_is_open(const struct judgment_question *q);

/* Returns the questions with their answers as a new array of ActField. */
json_t     *judgment_questions_json(const struct judgment_questions *list);
/* Reads the judge's answers by key. *out is a new object to store. An empty answer reopens its
 * question, and an absent one changes nothing. GZ_MALFORMED: *why names each wrong field. */
enum gz_err judgment_questions_read(const struct judgment_questions *list, const json_t *answers,
                                    json_t **out, struct buf *why);
