/* Where defendants are to be found, as far as that differs from what the court has. */
#pragma once
#include "app/litigation/motion/kinds/court_file.h"

/* suit: as it is now; line: what a filing says of it. A new array of {"text": "林晓岚的住所",
 * "before", "after", "is_of_service"?}. */
json_t     *changed_contacts_find(const struct court_file *file, const json_t *suit,
                                  const json_t *line);
/* The interface has no member for an address for service, so a new one goes behind the complaint's
 * remarks, which name the first. Sets the element `other_facts`. */
enum gz_err changed_contacts_remark(const struct court_file *file, const json_t *contacts,
                                    json_t *elements);
