/* Reads the directory that the bank last fetched from the court. It holds the names of the
 * consortium's members and the URL of the public page for verifying evidence. */
#pragma once
#include <jansson.h>

#include "store/db/db.h"

/* Reads the stored directory of the chain's members into *out, a new reference. If the bank has
 * never contacted a court, it holds at most `own_name`, the full name in the bank's settings. */
enum gz_err bank_directory_read(struct db *db, json_t **out);
