/* What the fields of a paper say about one another: check digits, birth and number, figures and
 * capitals, order of days. What does not agree is for a person to look at. Pure. */
#pragma once
#include "base/date.h"
#include "document/recognition/excerpt.h"
#include "document/recognition/value_form.h"

struct paper_value {
    struct bytes    name; /* of the rules */
    enum value_form form;
    bool            is_needed;
    struct buf      text; /* empty: not found */
    struct spot     spot;
    enum cell_look  look;
    bool            is_strange; /* text is what stands beside the label, and has not the form */
    struct buf      check;      /* why to look at it, a sentence; empty: nothing is wrong */
    bool            settled_by_name; /* who knows the name from elsewhere needs no check */
};
void        paper_value_fini(struct paper_value *v);
/* A field that bears a mark already keeps that one. */
enum gz_err paper_value_doubt(struct paper_value *v, const char *why);
/* Fills check of those alone that cannot be as they stand, whoever has read or typed them. What is
 * merely unusual or hard to see is none of these. */
enum gz_err paper_values_refute(struct paper_value *values, size_t n, struct date today);
/* Fills check of each: of those, and of whatever else a person should look at. */
enum gz_err paper_values_check(struct paper_value *values, size_t n, struct date today);
