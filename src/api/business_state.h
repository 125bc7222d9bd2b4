/* Whether new business is stopped, as the loan system and the pages are told. */
#pragma once
#include <jansson.h>

#include "store/db/db.h"

enum gz_err business_state_json(struct db *db, json_t **out);
