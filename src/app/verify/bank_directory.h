/* The directory (document/paper_head.h) as the bank last read it from the court. */
#pragma once
#include <jansson.h>

#include "store/db/db.h"

/* *out is a new reference, and an empty object if the bank has never reached a court. */
enum gz_err bank_directory_read(struct db *db, json_t **out);
