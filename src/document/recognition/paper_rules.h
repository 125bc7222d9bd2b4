/* How papers are known and where their fields stand: data/recognition/papers.yaml, which staff may
 * change. */
#pragma once
#include "document/recognition/paper_label.h"
#include "document/recognition/recognition.h"
#include "document/recognition/value_form.h"
#include "host/yaml.h"

struct paper_rules;
/* text empty: those that the program brings. GZ_MALFORMED: every defect stands in *why, a line each
 * with its number. */
enum gz_err paper_rules_new(struct bytes text, struct paper_rules **out, struct buf *why);
void        paper_rules_free(struct paper_rules **r); /* for DEFER */

/* Lists of texts live as long as the rules, and may be NULL: none. */
struct paper_kind {
    const struct yaml_node   *signs, *titles;
    const struct yaml_node   *needed, *strange; /* words that each page of it has, or none */
    const struct yaml_node   *fields;           /* each read by paper_field_of */
    const struct yaml_node   *clauses;
    const struct yaml_node   *heads; /* parties, each a list of ways to write its head */
    const struct paper_label *labels;
    size_t                    labels_n;
    bool                      is_tight; /* no colon between label and value */
};
struct paper_field {
    struct bytes            name;
    enum value_form         form;
    const struct yaml_node *labels, *words, *choices;
    bool                    is_needed;
};
struct paper_kind  paper_kind_of(const struct paper_rules *r, enum recognition_kind kind);
struct paper_field paper_field_of(const struct yaml_node *field);

/* A certificate or a slip: labels and values, and no running text. */
bool                      paper_is_form(const struct paper_kind *kind);
/* The label that is the whole line, but for a colon; NULL: none. */
const struct paper_label *paper_label_named(const struct paper_kind *kind, struct bytes line);
/* Is it a piece of a head, as 款 is? */
bool                      paper_head_has(const struct paper_kind *kind, struct bytes piece);
