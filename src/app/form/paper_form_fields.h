/* What the paper says about each field of the form. Only the files of paper_form use this. */
#pragma once
#include "app/form/paper_form.h"

enum { PAPER_SENTENCES_MAX = 20, PAPER_TEXT_MAX = 200 /* characters of a quotation or reason */ };

enum paper_fold {
    FOLD_NEVER,     /* A blank field is open, since nearly all papers have this order. */
    FOLD_IF_UNUSED, /* A blank field is folded once it is known to have no value. */
    FOLD_IF_BLANK,  /* Few papers need the field, so it is folded also while it is unknown. */
};
struct paper_field_rule {
    const char     *name;   /* the key, without the number of a party or an item */
    int             source; /* enum reading_field */
    enum paper_fold fold;
    bool            may_fill_silence; /* A value does not contradict a paper that has none. */
};
struct paper_field {
    const char                    *key, *label;
    const struct paper_field_rule *rule; /* NULL: the field has nothing to do with the paper */
    struct reading_value           read;
};
struct paper_fields {
    struct paper_field *all;
    size_t              n;
};

/* Whether all sentences were read, but the orders break off, so that their silence says nothing. */
bool paper_form_lacks_end(const struct paper_form *f);

/* The result has no label, and borrows the key. */
struct paper_field    paper_form_field(const struct paper_form *f, const char *key);
/* Lists the fields that have a rule. */
struct paper_fields   paper_form_fields(const struct paper_form *f, struct memory_pool *pool);
/* Returns the part as it was read, with the form's party numbers. The paper must be readable. */
struct operative_part paper_form_read_part(const struct paper_form *f, struct memory_pool *pool);
/* Returns a part's answers in this side's fields, as a new object. */
json_t *paper_form_answers(const struct paper_form *f, const struct operative_part *p);
/* An answer without content: absent, empty or a sum of 0. */
bool    paper_form_is_blank(const json_t *answer);

/* Whether the field has the amended part's answer, because the later papers leave it alone. */
bool paper_form_keeps(const struct paper_form *f, const struct paper_field *field);

/* Whether an optional field needs an answer, because a blank would decide something that nobody
 * has read. `typed` was read from `request`; both may be NULL. */
bool paper_form_needs(const struct paper_form *f, const struct paper_field *field,
                      const struct operative_part *typed, const json_t *request);

/* Joins adjoining words, which the reader cites one by one. */
struct reading_spans paper_form_words(const struct paper_field *field, struct memory_pool *pool);
/* Returns the unread sentences. The last one takes in all beyond PAPER_SENTENCES_MAX. */
struct reading_spans paper_form_sentences(const struct paper_form *f, struct memory_pool *pool);
struct bytes         paper_form_quote(const struct paper_form *f, struct reading_span span);

/* A value that needs a reason. */
struct paper_doubt {
    struct paper_field  field;
    struct paper_remark remark; /* REMARK_CONTRADICTED or REMARK_EXCEEDS, without a reason */
};
struct paper_doubts {
    struct paper_doubt *all;
    size_t              n;
};
struct paper_doubts paper_form_doubts(const struct paper_form     *f,
                                      const struct operative_part *typed, struct memory_pool *pool);
/* Returns a remark that quotes the field's words in the paper. */
struct paper_remark paper_form_remark(const struct paper_form *f, const struct paper_field *field,
                                      enum paper_remark_kind kind, struct memory_pool *pool);
/* Copies at most `max` characters of the text, and marks a cut. */
const char         *paper_form_shorten(struct bytes text, int max, struct memory_pool *pool);

/* The answers for an unread sentence, in the order of REMARK_HELD and the next two kinds. */
extern const struct form_choice paper_form_sentence_answers[];

/* Returns the `summary` of a `PaperForm` as a new array. `part` was read from `form`. A field with
 * an error is in no line. */
json_t *paper_form_summary(const struct paper_form *f, const struct form *form,
                           const struct operative_part *part);
/* Whether the part's value of this field is not the claimed one. False without a known claim. */
bool    paper_form_differs_from_claim(const struct paper_form *f, const struct paper_field *field,
                                      const struct operative_part *part);
