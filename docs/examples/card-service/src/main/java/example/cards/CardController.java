// SPDX-License-Identifier: Apache-2.0
package example.cards;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API. Every caller that [AccessControl] admits can read every card. Each request has a
/// virtual thread, which runs its transaction and waits for the commit.
@RestController
record CardController(Cards cards, PageSize pageSize) {
  record Tokenization(CardNumber number, Instant expiresAt) {
    Tokenization {
      requireNonNull(number);
      requireNonNull(expiresAt);
    }
  }

  record Renewal(long version, Instant expiresAt) {
    Renewal {
      requireNonNull(expiresAt);
    }
  }

  record Summary(UUID token, String lastFour, Instant expiresAt, long version) {
    static Summary of(Card card) {
      return new Summary(card.token(), card.number().lastFour(), card.expiresAt(), card.version());
    }
  }

  record Detokenized(CardNumber number) {}

  @PutMapping("/merchants/{merchant}")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void addMerchant(@PathVariable UUID merchant) {
    cards.addMerchant(merchant);
  }

  @DeleteMapping("/merchants/{merchant}")
  @ResponseStatus(HttpStatus.ACCEPTED)
  void deleteMerchant(@PathVariable UUID merchant) {
    cards.deleteMerchant(merchant);
  }

  @PostMapping("/merchants/{merchant}/cards")
  Summary tokenize(@PathVariable UUID merchant, @RequestBody Tokenization body) {
    UUID newToken = UUID.randomUUID();
    return Summary.of(cards.tokenize(merchant, body.number(), body.expiresAt(), newToken));
  }

  @GetMapping("/merchants/{merchant}/cards")
  List<Summary> list(
      @PathVariable UUID merchant,
      @RequestParam Optional<UUID> after,
      @RequestParam Optional<Integer> limit) {
    List<Card> page = cards.list(merchant, after, limit.orElseGet(pageSize::get));
    return page.stream().map(Summary::of).toList();
  }

  @GetMapping("/merchants/{merchant}/cards/{token}")
  Summary get(@PathVariable UUID merchant, @PathVariable UUID token) {
    return Summary.of(cards.get(merchant, token));
  }

  @PutMapping("/merchants/{merchant}/cards/{token}/expiry")
  Summary renew(@PathVariable UUID merchant, @PathVariable UUID token, @RequestBody Renewal body) {
    return Summary.of(cards.renew(merchant, token, body.version(), body.expiresAt()));
  }

  /// The only response that contains a card number.
  @GetMapping("/merchants/{merchant}/cards/{token}/number")
  ResponseEntity<Detokenized> detokenize(@PathVariable UUID merchant, @PathVariable UUID token) {
    CardNumber number = cards.get(merchant, token).number();
    return ResponseEntity.ok().cacheControl(CacheControl.noStore()).body(new Detokenized(number));
  }

  @GetMapping("/report")
  CompletableFuture<Report> report() {
    return Report.read(cards.database());
  }

  @PutMapping("/settings/page-size")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void setPageSize(@RequestBody int size) {
    pageSize.set(size);
  }

  /// What this instance has loaded.
  @GetMapping("/settings/page-size")
  int getPageSize() {
    return pageSize.get();
  }
}
