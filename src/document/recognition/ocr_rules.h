/* The OCR rules, which say how to classify documents and where to find their fields. The defaults
 * are in data/recognition/papers.yaml, and a bank may supply its own file. */
#pragma once
#include "document/recognition/printed_label_list.h"
#include "document/recognition/recognition.h"
#include "document/recognition/typed_value_parser.h"
#include "host/yaml.h"

struct ocr_rules;
/* Parses rules, or the built-in rules if `text` is empty. On GZ_MALFORMED, *why lists every error
 * with its line number. */
enum gz_err ocr_rules_new(struct bytes text, struct ocr_rules **out, struct buf *why);
void        ocr_rules_free(struct ocr_rules **r); /* Frees the rules. Use with DEFER. */

/* The OCR rules for one document type. The YAML lists are borrowed from struct ocr_rules, and are
 * NULL if absent. */
struct document_type_rules {
    const struct yaml_node *keywords, *titles;
    /* The words that each page of this document type must have, and those that it must not have. */
    const struct yaml_node *required_words, *excluding_words;
    /* Labels that together stand in for the required words, unless the page has a title that ends
     * in one of `foreign_titles`. */
    const struct yaml_node *substitute_words, *foreign_titles;
    const struct yaml_node
        *fields; /* The fields to extract. ocr_field_rule_parse parses one entry. */
    const struct yaml_node     *clauses;
    /* The parties of a bank slip, such as payer and payee, each with the spellings of its
     * heading. */
    const struct yaml_node     *party_headings;
    const struct printed_label *labels;
    size_t                      labels_n;
    /* True if the printed labels have no colon, as on identity cards and licences. */
    bool                        has_no_colons;
};
struct ocr_field_rule {
    struct bytes            name;
    enum value_format       form;
    const struct yaml_node *labels, *lead_in_phrases, *choices;
    bool                    is_required;
};
struct document_type_rules ocr_rules_for_type(const struct ocr_rules *r,
                                              enum ocr_document_type  kind);
struct ocr_field_rule      ocr_field_rule_parse(const struct yaml_node *field);

/* Returns true for a card, licence or bank slip, which has labelled values and no running text. */
bool                        document_type_is_form(const struct document_type_rules *kind);
/* Returns the printed label, such as 户名, that makes up the whole line apart from a colon. Returns
 * NULL if the line is not a label. */
const struct printed_label *find_label_equal_to_line(const struct document_type_rules *kind,
                                                     struct bytes                      line);
/* Returns true if `piece` is part of a party's heading on a bank slip, such as one character of
 * 付款人 (payer). */
bool is_part_of_payer_or_payee_heading(const struct document_type_rules *kind, struct bytes piece);
