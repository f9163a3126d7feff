package dev.ordeal.checker.model;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// An immutable list for the states of models. A copy with one change costs O(log n) time and memory, and the hash code is known.
///
/// It is a tree, balanced by weight (Hirai and Yamamoto, *Balancing weight-balanced trees*, 2011).
final class SharedList<E> extends AbstractList<E> implements RandomAccess {
    private static final SharedList<?> EMPTY = new SharedList<>();

    /// The empty list is its own left and right.
    private final SharedList<E> left;

    private final SharedList<E> right;
    private final @Nullable E element;
    private final int size;

    /// The hash code of the list is `power + sum`; `power` is 31 to the power of the size.
    private final int power;

    private final int sum;

    private SharedList() {
        left = this;
        right = this;
        element = null;
        size = 0;
        power = 1;
        sum = 0;
    }

    private SharedList(SharedList<E> left, E element, SharedList<E> right) {
        this.left = left;
        this.right = right;
        this.element = element;
        size = left.size + 1 + right.size;
        power = left.power * 31 * right.power;
        sum = (left.sum * 31 + element.hashCode()) * right.power + right.sum;
    }

    @SuppressWarnings("unchecked")
    static <E> SharedList<E> empty() {
        return (SharedList<E>) EMPTY;
    }

    static <E> SharedList<E> of(List<E> elements) {
        if (elements instanceof SharedList<E> shared) {
            return shared;
        }
        SharedList<E> all = empty();
        for (E element : elements) {
            all = all.with(all.size, element);
        }
        return all;
    }

    private E element() {
        return Objects.requireNonNull(element);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public E get(int index) {
        Objects.checkIndex(index, size);
        SharedList<E> tree = this;
        int place = index;
        while (place != tree.left.size) {
            if (place < tree.left.size) {
                tree = tree.left;
            } else {
                place -= tree.left.size + 1;
                tree = tree.right;
            }
        }
        return tree.element();
    }

    /// The number of elements at the beginning for which this holds, if it holds for none after them.
    int count(Predicate<E> holds) {
        int count = 0;
        SharedList<E> tree = this;
        while (tree.size > 0) {
            if (holds.test(tree.element())) {
                count += tree.left.size + 1;
                tree = tree.right;
            } else {
                tree = tree.left;
            }
        }
        return count;
    }

    /// An element of a sorted list; null if there is none.
    ///
    /// @param side whether the wanted one is before another (negative), after it, or the same (0)
    @Nullable E at(ToIntFunction<E> side) {
        SharedList<E> tree = this;
        while (tree.size > 0) {
            int direction = side.applyAsInt(tree.element());
            if (direction == 0) {
                return tree.element;
            }
            tree = direction < 0 ? tree.left : tree.right;
        }
        return null;
    }

    /// Whether another list is the same tree of equal elements. It is quick for two that come from one list by few changes.
    @SuppressWarnings("ReferenceEquality") // They share most of their subtrees.
    boolean isBuiltLike(SharedList<?> other) {
        return this == other
                || (size == other.size
                        && Objects.equals(element, other.element)
                        && left.isBuiltLike(other.left)
                        && right.isBuiltLike(other.right));
    }

    /// The list with one element more, at this index.
    SharedList<E> with(int index, E added) {
        if (size == 0) {
            return new SharedList<>(empty(), added, empty());
        }
        int before = left.size;
        return index <= before
                ? balanced(left.with(index, added), element(), right)
                : balanced(left, element(), right.with(index - before - 1, added));
    }

    SharedList<E> replacing(int index, E replacement) {
        int after = index - left.size - 1;
        if (after < -1) {
            return new SharedList<>(left.replacing(index, replacement), element(), right);
        }
        return after == -1
                ? new SharedList<>(left, replacement, right)
                : new SharedList<>(left, element(), right.replacing(after, replacement));
    }

    SharedList<E> without(int index) {
        int before = left.size;
        if (index < before) {
            return balanced(left.without(index), element(), right);
        }
        if (index > before) {
            return balanced(left, element(), right.without(index - before - 1));
        }
        if (before == 0) {
            return right;
        }
        return right.size == 0
                ? left
                : balanced(left.without(before - 1), left.get(before - 1), right);
    }

    /// Makes a tree of two that were balanced before one of them changed by one element.
    private static <E> SharedList<E> balanced(SharedList<E> left, E element, SharedList<E> right) {
        if (left.size + right.size < 2) {
            return new SharedList<>(left, element, right);
        }
        if (right.size + 1 > 3 * (left.size + 1)) {
            SharedList<E> inner = right.left;
            return inner.size + 1 < 2 * (right.right.size + 1)
                    ? new SharedList<>(
                            new SharedList<>(left, element, inner), right.element(), right.right)
                    : new SharedList<>(
                            new SharedList<>(left, element, inner.left),
                            inner.element(),
                            new SharedList<>(inner.right, right.element(), right.right));
        }
        if (left.size + 1 > 3 * (right.size + 1)) {
            SharedList<E> inner = left.right;
            return inner.size + 1 < 2 * (left.left.size + 1)
                    ? new SharedList<>(
                            left.left, left.element(), new SharedList<>(inner, element, right))
                    : new SharedList<>(
                            new SharedList<>(left.left, left.element(), inner.left),
                            inner.element(),
                            new SharedList<>(inner.right, element, right));
        }
        return new SharedList<>(left, element, right);
    }

    @Override
    public Iterator<E> iterator() {
        return Collections.unmodifiableList(flat()).iterator();
    }

    private List<E> flat() {
        List<E> all = new ArrayList<>(size);
        addTo(all);
        return all;
    }

    private void addTo(List<E> all) {
        if (size > 0) {
            left.addTo(all);
            all.add(element());
            right.addTo(all);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof List<?> list
                        && list.size() == size
                        && !(list instanceof SharedList && list.hashCode() != hashCode())
                        && flat().equals(list));
    }

    @Override
    public int hashCode() {
        return power + sum;
    }
}
