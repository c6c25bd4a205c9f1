package io.meshspan.examples.shop;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The price service: part of the shop, or a process of its own with the profile {@code prices}. */
@RestController
class PriceController {
  @GetMapping("/prices/{item}")
  int price(@PathVariable String item) {
    return item.length();
  }
}
