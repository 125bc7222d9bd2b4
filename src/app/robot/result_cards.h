/* What a task has read becomes cards (app/record/collected.h): one for each thing that a page says
 * something of, with where it stood, and with its values as suits write them. */
#pragma once
#include "app/loan/collected_card.h"

/* The results of a flow, and the system that it works in. */
enum gz_err result_cards_add(const struct cards *c, const char *system, const json_t *result);
