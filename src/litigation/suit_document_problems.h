/* The problems that the pre-filing checks find in one suit's documents. Each either blocks the
 * filing or only warns staff. Their codes begin with SCREENING_PAPER_. Pure. */
#pragma once
#include "base/arena.h"
#include "litigation/prefiling_screening_results.h"

struct suit_document_problem {
    struct suit_document_problem *next;
    enum screening_finding_code   rule;
    struct bytes location; /* a row of the complaint, or a JSON pointer into the suit */
    struct bytes message;
    struct bytes missing_field_label; /* if a required field is missing: its label */
    /* For evidence that is missing or fails verification: its kind, its party and its evidence
     * number. */
    struct bytes exhibit_kind, party_label, evidence_number;
};
struct suit_document_problems {
    struct arena *arena; /* the caller's arena, which holds the problems and their texts */
    size_t        n, blocking_n;
    struct suit_document_problem *first, *last;
};

/* Builds a JSON pointer in the arena: "/plaintiff" and "name" give "/plaintiff/name". The name is
 * not escaped. */
enum gz_err suit_json_pointer_of_field(struct arena *arena, struct bytes object_pointer,
                                       struct bytes field_name, struct bytes *out);
/* Adds a problem found by the check `rule`. Most rules point to a fixed row of the complaint; for
 * the others, `location` says where the problem is. `arguments` has a text for each {} in the
 * rule's message, and may be NULL if there is no {}. */
enum gz_err suit_problem_add(struct suit_document_problems *d, enum screening_finding_code rule,
                             struct bytes location, const struct bytes *arguments);
/* Adds a problem with the field `field_name` of the object at the JSON pointer `object_pointer`. */
enum gz_err suit_problem_add_for_field(struct suit_document_problems *d,
                                       enum screening_finding_code    rule,
                                       struct bytes object_pointer, const char *field_name,
                                       const struct bytes *arguments);
/* Appends one line per problem: 停止 (blocking) or 提醒 (warning), code, location and message,
 * separated by `|`. */
enum gz_err suit_problems_format_as_lines(const struct suit_document_problems *d, struct buf *out);
