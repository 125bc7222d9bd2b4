/* Converts a suit to the form fields that an RPA robot types into a court's website.
 * data/forms/site.txt defines the field names. */
#pragma once
#include <jansson.h>

#include "app/litigation/draft/render_suit_documents.h"

enum {
    SITE_TEXT_MAX =
        1000 /* the most characters that a court's website accepts for the claims or the reasons */
};

/* Returns the values for the website's form as a new JSON reference, keyed by Chinese field name,
 * with the defendants in the list "被告". GZ_CONFLICT: a website would reject the values; *why
 * lists all problems and what to do. */
enum gz_err website_form_values_make(struct parsed_suit *s, json_t **out, struct buf *why);
