/* Prints the bank's responses about suits as text for the terminal. */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* Returns true if the response needs action from the user: a lawsuit could not be drafted, a
 * document lacks the bank's official seal, or the court's automatic check found errors or a
 * conflict. */
bool        suit_response_needs_user_action(const json_t *answer);
enum gz_err suit_print_response_as_text(const char *subcommand, const json_t *answer,
                                        bool *needs_user_action);
