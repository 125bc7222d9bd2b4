/* Writes the parts that a draft judgment and a draft mediation statement (调解书) have in common:
 * court, parties and agents, procedure and signatures. Their wording is in
 * data/forms/decision-texts.txt. */
#pragma once
#include "app/court/desk/judgment_signing.h"
#include "app/court/party/case_with_defendants.h"
#include "litigation/court_document_rows.h"
#include "litigation/suit_field_schema.h"
#include "litigation/suit_data_model.h"

struct decision_draft {
    const char *template_name; /* the template's name, such as "forms/judgment" */
    const struct suit_object_schema *schema;
    /* The values specific to this template, laid out as `schema` describes. */
    const void                      *facts;
    const struct paper *interest_table;     /* an interest calculation table to append, or NULL */
    const struct judgment_signing *signing; /* may be NULL */
    /* If it points to true, the mark 草稿 is left out. A gap in the text sets it to false instead.
     */
    bool                          *is_final;
};
/* Fills in the template and appends the draft as DOCX. The template may also use the complaint's
 * fields (data/forms/filed.txt). GZ_MALFORMED: the template has an error, and the log says
 * where. */
enum gz_err decision_draft_write_docx(const struct case_with_defendants *c,
                                      const struct decision_draft *draft, struct buf *out);
/* Does the same for a template of orders, and appends its paragraphs as lines. */
enum gz_err decision_draft_write_text(const struct case_with_defendants *c,
                                      const struct decision_draft *draft, struct buf *out);

/* Makes a struct member available to a draft decision's template, as a variable of the same
 * name. */
#define DRAFT_FACT(struct_, type_, name_, ...)                                                     \
    {.name = #name_,                                                                               \
     .type = FACT_##type_,                                                                         \
     .offset = offsetof(struct struct_, name_),                                                    \
     .from = "",                                                                                   \
     __VA_ARGS__}
#define DRAFT_GROUP(struct_, facts_)                                                               \
    {.size = sizeof(struct struct_), .facts = (facts_), .facts_n = COUNT_OF(facts_)}
/* Appends a copy of *item to a list that a document template iterates over. */
#define DRAFT_APPEND(pool, list, item)                                                             \
    ((list).first = pool_list_append((pool), (void *)(uintptr_t)(list).first, &(list).n, (item),   \
                                     sizeof *(item)))

/* Copies untrusted text into the pool as a single line for a draft. Invisible characters are left
 * out. */
struct bytes draft_sanitise_line(struct memory_pool *pool, const char *text);
/* Copies untrusted text into the pool for a draft, keeping its line breaks. Adds a full stop unless
 * the text already ends a sentence. */
struct bytes draft_sanitise_sentences(struct memory_pool *pool, const char *text);
struct bytes draft_concatenate_texts(struct memory_pool *pool, struct bytes first,
                                     struct bytes second);
/* Returns the role and name of the party at this position as a draft prints them, such as
 * 被告李娜. */
struct bytes draft_party_label(struct memory_pool *pool, const struct case_with_defendants *c,
                               int position);

/* Returns a new array with the names of those who may have appeared for a party that was present,
 * wherever there is more than one such person. */
json_t *draft_possible_attendees(const struct case_with_defendants *c);
/* Whether the procedure is ordinary and no panel is entered, so that the bench is unknown. */
bool    draft_lacks_panel(const struct docket *docket);

/* Returns the party's attendance at the last hearing. RESULT_ABSENT means that staff have not
 * entered it yet, not that the party was absent. */
enum docket_entry_outcome draft_party_attendance(const struct case_with_defendants *c,
                                                 int                                position);
